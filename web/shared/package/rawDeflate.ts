/**
 * Polyfills raw DEFLATE, which packages use, in browsers that only support zlib (Chrome before 103). It strips zlib's first two and last
 * four bytes (RFC 1950). It is global because the encryption library needs it too.
 */
const NativeCompressionStream = globalThis.CompressionStream

function supportsRawDeflate(): boolean {
  try {
    return new NativeCompressionStream('deflate-raw').readable instanceof ReadableStream
  } catch {
    return false
  }
}

function rawFromZlib(): GenericTransformStream {
  const { writable, readable } = new NativeCompressionStream('deflate')
  const parts: Uint8Array<ArrayBuffer>[] = []
  const stripWrapper = new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array>({
    transform: (part) => void parts.push(part),
    flush: async (out) => out.enqueue(new Uint8Array(await new Blob(parts).arrayBuffer()).slice(2, -4)),
  })
  return { writable, readable: readable.pipeThrough(stripWrapper) }
}

if (!supportsRawDeflate()) {
  const CompressionStream = function CompressionStream(format: CompressionFormat) {
    return format === 'deflate-raw' ? rawFromZlib() : new NativeCompressionStream(format)
  }
  Object.assign(globalThis, { CompressionStream })
}
