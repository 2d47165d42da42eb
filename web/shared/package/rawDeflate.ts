/**
 * Polyfills raw DEFLATE, which packages use, in browsers that only support zlib (Chrome before 103). It strips zlib's first two and last
 * four bytes (RFC 1950). It is global because the encryption library needs it too.
 */
const Known = globalThis.CompressionStream

function compressesRaw(): boolean {
  try {
    return new Known('deflate-raw').readable instanceof ReadableStream
  } catch {
    return false
  }
}

function rawFromZlib(): GenericTransformStream {
  const { writable, readable } = new Known('deflate')
  const parts: Uint8Array<ArrayBuffer>[] = []
  const bare = new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array>({
    transform: (part) => void parts.push(part),
    flush: async (out) => out.enqueue(new Uint8Array(await new Blob(parts).arrayBuffer()).slice(2, -4)),
  })
  return { writable, readable: readable.pipeThrough(bare) }
}

if (!compressesRaw()) {
  const CompressionStream = function CompressionStream(format: CompressionFormat) {
    return format === 'deflate-raw' ? rawFromZlib() : new Known(format)
  }
  Object.assign(globalThis, { CompressionStream })
}
