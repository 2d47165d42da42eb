/** Reads the form values that a guide or case page passes in the URL. URLs are untrusted, so invalid values are dropped. */
export function parsePrefillParams(
  searchParams: URLSearchParams,
  validSituations: object = {},
): { area?: string; situations?: string[]; number?: string } {
  const [area, situations] = [searchParams.get('area') ?? '', searchParams.get('situations')?.split(',')]
  const number = searchParams.get('number') ?? ''
  return {
    ...(/^\d{17}$/.test(number) && { number }),
    ...(/^\d{12}$/.test(area) && { area }),
    ...(situations !== undefined && { situations: Object.keys(validSituations).filter((key) => situations.includes(key)) }),
  }
}
