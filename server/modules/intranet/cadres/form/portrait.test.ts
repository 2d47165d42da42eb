import sharp from 'sharp'
import { expect, test } from 'vitest'
import { encodePortrait } from './portrait.ts'

test('a phone’s photo of 50 megapixels becomes a portrait', async () => {
  const photo = sharp({ create: { width: 6144, height: 8192, channels: 3, background: '#36c' } }).jpeg({ optimiseCoding: false })
  expect(await sharp(await encodePortrait(await photo.toBuffer())).metadata()).toMatchObject({ width: 413, height: 579 })
})
