/** What somebody has answered in the guide of an item or on the page of a case, as its address carries it. Anybody can write an address: what is no answer is left out. */
export function answeredIn(address: URLSearchParams, known: object = {}): { area?: string; situations?: string[]; number?: string } {
  const [area, situations] = [address.get('area') ?? '', address.get('situations')?.split(',')]
  const number = address.get('number') ?? ''
  return {
    ...(/^\d{17}$/.test(number) && { number }),
    ...(/^\d{12}$/.test(area) && { area }),
    ...(situations !== undefined && { situations: Object.keys(known).filter((key) => situations.includes(key)) }),
  }
}
