/** Reads the form values that a guide or case page passes in the URL. URLs are untrusted, so invalid values are dropped. */
export function answeredIn(address: URLSearchParams, known: object = {}): { area?: string; situations?: string[]; number?: string } {
  const [area, situations] = [address.get('area') ?? '', address.get('situations')?.split(',')]
  const number = address.get('number') ?? ''
  return {
    ...(/^\d{17}$/.test(number) && { number }),
    ...(/^\d{12}$/.test(area) && { area }),
    ...(situations !== undefined && { situations: Object.keys(known).filter((key) => situations.includes(key)) }),
  }
}
