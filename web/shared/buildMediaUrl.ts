import { buildApiUrl, currentPostId } from './client.ts'
import { deviceId } from './device.ts'

/** Returns the address of a protected file for an `img`, `audio` or `video`. These send no headers, so it names the device and the post. */
export const buildMediaUrl: typeof buildApiUrl = (operation, input) =>
  buildApiUrl(operation, { ...input, query: { ...input.query, device: deviceId(), post: currentPostId() } })
