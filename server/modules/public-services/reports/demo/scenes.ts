/**
 * Street scenes that stand in for residents' photos. `scenes.svg` was drawn for this project. The server does not read SVG, so export it
 * as `scenes.png` after a change.
 */
import { readFile } from 'node:fs/promises'
import { assertNoTransaction, loadSharp } from '#platform'

/** The rows of the sheet. Each has two pictures of 800 × 600 pixels: before and after the fix. */
const scenes = ['rubbish', 'manhole', 'lamp', 'pothole', 'stall']

/** Cuts a scene out as a JPEG. @param n shifts the view, so that no two photos are the same */
export async function drawScene(name: string, isFixed: boolean, n: number): Promise<Buffer> {
  assertNoTransaction('a demo photo')
  const view = { left: (isFixed ? 800 : 0) + ((n * 14) % 80), top: scenes.indexOf(name) * 600 + 48, width: 720, height: 540 }
  const sharp = loadSharp()
  return sharp(await readFile(new URL('scenes.png', import.meta.url)))
    .extract(view)
    .jpeg()
    .toBuffer()
}
