/** Returns a question's options in display order. Numeric codes such as 01 to 56 are sorted, because an object would list 10 before 01. */
export function optionsInOrder<Words>(options: Readonly<Record<string, Words>>): [key: string, words: Words][] {
  const all = Object.entries(options)
  return all.every(([key]) => /^\d{1,3}$/.test(key)) ? all.sort(([a], [b]) => Number(a) - Number(b)) : all
}
