"""Shortens a route with the 2-opt heuristic. Nearly all its time goes into tiny calls between two participants."""

from itertools import pairwise

from atlas import Atlas


class Planner:
    def __init__(self, atlas: Atlas) -> None:
        self.atlas = atlas

    def plan(self, stops: int) -> int:
        route = self.atlas.load(stops)
        self.improve(route)
        self.atlas.store(route)
        return sum(self.atlas.distance(start, end) for start, end in pairwise(route))

    def improve(self, route: list[int]) -> None:
        for first in range(1, len(route) - 2):
            for last in range(first + 1, len(route) - 1):
                if self.gain(route, first, last) > 0:
                    route[first : last + 1] = route[last : first - 1 : -1]

    def gain(self, route: list[int], first: int, last: int) -> int:
        before = self.atlas.distance(route[first - 1], route[first]) + self.atlas.distance(route[last], route[last + 1])
        after = self.atlas.distance(route[first - 1], route[last]) + self.atlas.distance(route[first], route[last + 1])
        return before - after
