"""Removes the line numbers of the recorder's instructions, so that tracers and coverage tools do not see them.

From Python 3.12, the line -1 does that. Before, such a node can inherit the line of a statement that did not run. So
it gets a line that no file has, which is erased after compiling. CPython describes the formats of the line table in
Objects/lnotab_notes.txt (3.10) and Objects/locations.md (3.11).
"""

import sys
from itertools import groupby
from types import CodeType

HIDDEN_LINE = -1 if sys.version_info >= (3, 12) else 10_000_000


def erase_hidden_lines(code: CodeType) -> CodeType:
    if HIDDEN_LINE < 0:
        return code
    constants = tuple(erase_hidden_lines(item) if type(item) is CodeType else item for item in code.co_consts)
    has_hidden_line = any(line == HIDDEN_LINE for _, _, line in code.co_lines())
    return code.replace(co_consts=constants, co_linetable=_encode(code) if has_hidden_line else code.co_linetable)


if sys.version_info >= (3, 11):
    _LONG_FORM, _NO_LOCATION = 0x80 | 14 << 3, 0x80 | 15 << 3

    def _encode(code: CodeType) -> bytes:
        table, previous = bytearray(), code.co_firstlineno
        for (line, end_line, column, end_column), units in groupby(code.co_positions()):
            for remaining in range(len([*units]), 0, -8):
                if line is None or line == HIDDEN_LINE:
                    table.append(_NO_LOCATION | min(remaining, 8) - 1)
                    continue
                table.append(_LONG_FORM | min(remaining, 8) - 1)
                step, previous = line - previous, line
                columns = (0, 0) if column is None or end_column is None else (column + 1, end_column + 1)
                for number in (abs(step) << 1 | (step < 0), (end_line or line) - line, *columns):
                    while number >= 64:
                        table.append(64 | number & 63)
                        number >>= 6
                    table.append(number)
        return bytes(table)

else:
    _NO_LINE = -128

    def _encode(code: CodeType) -> bytes:
        table, previous = bytearray(), code.co_firstlineno
        for start, end, line in code.co_lines():
            step = _NO_LINE
            if line is not None and line != HIDDEN_LINE:
                step, previous = line - previous, line
                while abs(step) > 127:
                    part = 127 if step > 0 else -127
                    table.extend((0, part & 0xFF))
                    step -= part
            table.extend((end - start, step & 0xFF))
        return bytes(table)
