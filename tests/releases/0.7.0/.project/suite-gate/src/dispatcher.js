export class Dispatcher {
  constructor(parts) {
    Object.assign(this, parts);
  }
  async dispatch(parcel) {
    const bug = parcel.abroad ? process.env.BUG : '';
    const grams = await this.scale.findWeight(parcel);
    if (grams > 30000) return 'too heavy';
    if (!parcel.prepaid) await this.till.charge(parcel);
    if (bug === 'double') await this.till.charge(parcel);
    await this.printer.printLabel(parcel);
    if (bug === 'early') return 'done';
    await this.manifest.append(parcel);
    if (bug !== 'silent') this.bus.emit('dispatched', parcel);
    return 'done';
  }
}
