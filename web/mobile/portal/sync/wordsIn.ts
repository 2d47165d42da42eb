/** What a person wrote in what was sent, line by line: no ids, no days, no names of choices. */
export function wordsIn(body: unknown): string[] {
  if (typeof body === 'string') return body.trim() === '' || isCode.test(body) ? [] : [body]
  return typeof body === 'object' && body !== null ? Object.values(body).flatMap(wordsIn) : []
}

const isCode = /^([A-Z_]+|\d+|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|\d{4}-\d\d-\d\d(T.+)?)$/
