import os

import tiles


def application(environ, start_response):
    try:
        tiles.find_permit(environ['QUERY_STRING'])
    except LookupError:
        start_response(os.environ.get('STATUS', '404') + ' Refused', [])
        return [b'']
    tile = tiles.find_tile()
    start_response('200 OK', [])
    return [tile]
