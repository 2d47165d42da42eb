import { apiHeader } from '#contract/operation'

/** A JSON response that pages accept as the platform's. */
export const apiResponse = (body: unknown, status = 200): Response =>
  Response.json(body, { status, headers: { [apiHeader]: 'same-origin', 'cache-control': 'no-store' } })
