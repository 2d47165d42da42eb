/**
 * Draws an equirectangular view of a mountain village. Every curve repeats after one turn, so the left and right edges meet. It sets the
 * pixels itself, because the server's image library does not load SVG (platform/files/sanitize.ts).
 */
import { assertNoTransaction, loadSharp } from '#platform'

const [width, height] = [3200, 1600]
const terraces = [0x7f_b0_69, 0xa4_c9_72, 0x8f_c3_d6, 0x74_a8_5d, 0xc9_d7_7e, 0x68_a0_56, 0x8d_bb_66]
/** From far to near: the mean row of the crest, its amplitude and phase, and the colour. */
const ridges: [number, number, number, number][] = [
  [720, 45, 0, 0x9d_b8_cc],
  [765, 35, 2, 0x6f_9a_98],
  [815, 18, 4, 0x4f_84_60],
  ...terraces.map((colour, n): [number, number, number, number] => [860 + n * n * 7 + n * 22, 8 + n, n / 3, colour]),
]

export function drawPanorama(): Promise<Buffer> {
  assertNoTransaction('a picture')
  const pixels = Buffer.alloc(width * height * 3)
  /** Fills the columns within `radius` of `x`. `rowsAt` gets the offset, from -1 to 1, and returns the first and last row. */
  function fill(x: number, radius: number, colour: number, rowsAt: (offset: number) => [number, number]): void {
    for (let column = x - radius; column < x + radius; column++) {
      const [top, bottom] = rowsAt((column - x) / radius)
      for (let row = Math.round(top); row < bottom; row++) pixels.writeUIntBE(colour, (row * width + column) * 3, 3)
    }
  }
  const ellipse = (x: number, y: number, radius: number, rise: number, colour: number) =>
    fill(x, radius, colour, (offset) => [y - rise * Math.sqrt(1 - offset ** 2), y + rise * Math.sqrt(1 - offset ** 2)])

  for (let row = 0; row < 800; row++)
    pixels.fill(Buffer.from([79 + row * 0.185, 147 + row * 0.117, 210 + row * 0.046]), row * width * 3, (row + 1) * width * 3)
  ellipse(1950, 540, 42, 42, 0xff_f4_c2)
  for (const [n, x] of [300, 900, 1400, 2300, 2850].entries()) ellipse(x, 520 + (n % 3) * 45, 120, 20, 0xf6_fa_fd)
  for (const [base, amplitude, phase, colour] of ridges)
    fill(width / 2, width / 2, colour, (offset) => {
      const angle = offset * Math.PI
      const wave = Math.sin(3 * angle + phase) + Math.sin(7 * angle + 2 * phase) / 2 + Math.sin(16 * angle + 3 * phase) / 6
      return [base - amplitude * wave, base === ridges.at(-1)?.[0] ? height : base + 180]
    })
  for (const [n, x] of [380, 520, 1420, 1560, 1710, 1850, 2600, 2740].entries()) {
    const y = 885 + (n % 3) * 16
    fill(x, 45, 0xf4_e7_cf, () => [y - 44, y])
    fill(x, 58, 0x7c_4a_35, (offset) => [y - 42 - Math.min(32, (1 - Math.abs(offset)) * 78), y - 42])
    fill(x, 9, 0x5b_3a_2a, () => [y - 28, y])
    for (const side of [-28, 28]) fill(x + side, 7, 0x8f_b8_cf, () => [y - 32, y - 19])
    fill(x + 72, 4, 0x6b_4a_32, () => [y - 24, y + 10])
    ellipse(x + 72, y - 46, 26, 34, 0x2f_6b_3f)
  }
  const sharp = loadSharp()
  return sharp(pixels, { raw: { width, height, channels: 3 } })
    .jpeg({ quality: 80 })
    .toBuffer()
}
