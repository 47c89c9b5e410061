def find_permit(query):
    if not query:
        raise LookupError('no permit')


def find_tile():
    return b'tile'
