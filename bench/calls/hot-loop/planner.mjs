/** Shortens a route with the 2-opt heuristic. Nearly all its time goes into tiny calls between two participants. */
export class Planner {
  constructor(atlas) {
    this.atlas = atlas;
  }

  plan(stops) {
    const route = this.atlas.load(stops);
    this.improve(route);
    this.atlas.store(route);
    return route.slice(1).reduce((sum, end, at) => sum + this.atlas.distance(route[at], end), 0);
  }

  improve(route) {
    for (let first = 1; first < route.length - 2; first++)
      for (let last = first + 1; last < route.length - 1; last++)
        if (this.gain(route, first, last) > 0)
          route.splice(first, last + 1 - first, ...route.slice(first, last + 1).reverse());
  }

  gain(route, first, last) {
    const before =
      this.atlas.distance(route[first - 1], route[first]) + this.atlas.distance(route[last], route[last + 1]);
    const after =
      this.atlas.distance(route[first - 1], route[last]) + this.atlas.distance(route[first], route[last + 1]);
    return before - after;
  }
}
