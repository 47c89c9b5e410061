/** Places on a grid. */
export class Atlas {
  load(stops) {
    this.places = Array.from({ length: stops }, (_, stop) => [(stop * 7919) % 1009, (stop * stop * 31) % 1013]);
    return [...this.places.keys()];
  }

  distance(start, end) {
    const one = this.places[start];
    const other = this.places[end];
    return Math.abs(one[0] - other[0]) + Math.abs(one[1] - other[1]);
  }

  store(route) {
    this.route = route;
  }
}
