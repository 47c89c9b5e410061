"""Places on a grid."""


class Atlas:
    def load(self, stops: int) -> list[int]:
        self.places = [(stop * 7919 % 1009, stop * stop * 31 % 1013) for stop in range(stops)]
        return list(range(stops))

    def distance(self, start: int, end: int) -> int:
        (x, y), (other_x, other_y) = self.places[start], self.places[end]
        return abs(x - other_x) + abs(y - other_y)

    def store(self, route: list[int]) -> None:
        self.route = route
