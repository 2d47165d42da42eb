/** Extracts the text that the user typed from a request body. Skips IDs, numbers, dates and enum values. */
export function extractUserText(body: unknown): string[] {
  if (typeof body === 'string') return body.trim() === '' || machineValuePattern.test(body) ? [] : [body]
  return typeof body === 'object' && body !== null ? Object.values(body).flatMap(extractUserText) : []
}

const machineValuePattern = /^([A-Z_]+|\d+|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|\d{4}-\d\d-\d\d(T.+)?)$/
