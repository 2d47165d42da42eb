/**
 * Renders the demo's films, posters and news pictures from `scenes.svg` and the default covers. The output is committed, so that the demo
 * needs no FFmpeg. Run it with `node start.mjs server/modules/media/library/demo/render.ts`.
 */
import { execFileSync } from 'node:child_process'
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import sharp, { type Sharp } from 'sharp'
import { type DemoFilm, films, slideSeconds } from './films.ts'

const here = import.meta.dirname
const covers = join(here, '../../../../../web/shared/illustrations')
const fontfile = fileURLToPath(import.meta.resolve('@expo-google-fonts/noto-sans-sc/700Bold/NotoSansSC_700Bold.ttf'))
const [width, height, framesPerSecond] = [854, 480, 20]
const slideFrames = slideSeconds * framesPerSecond
/** A slide is wider than the film, and pans by one pixel a frame, which costs few bits. */
const slideWidth = width + slideFrames

/** Returns the SVG of each scene by its name. */
async function readScenes(): Promise<Map<string, Buffer>> {
  const sheet = await readFile(join(here, 'scenes.svg'), 'utf8')
  const scenes = new Map<string, Buffer>()
  for (const [, name = ''] of sheet.matchAll(/id="(\w+)" class="scene"/g))
    scenes.set(name, Buffer.from(sheet.replace('</defs>', `</defs><use href="#${name}"/>`)))
  for (const file of await readdir(covers))
    if (file.endsWith('.svg')) scenes.set(basename(file, '.svg'), await readFile(join(covers, file)))
  return scenes
}

const scenes = await readScenes()
const drawScene = (name: string): Sharp => sharp(scenes.get(name), { density: 144 })

/** Draws white text on a red label, as a PNG. `size` is in pixels. */
async function drawLabel(words: string, size: number): Promise<Buffer> {
  const text = { text: `<span color="white">${words}</span>`, font: `Noto Sans SC Bold ${size}`, fontfile, rgba: true }
  const { data, info } = await sharp({ text }).png().toBuffer({ resolveWithObject: true })
  const box = `width="${info.width + size * 1.5}" height="${size * 1.75}"`
  const label = `<svg xmlns="http://www.w3.org/2000/svg" ${box}><rect ${box} rx="12" fill="#b8161d"/></svg>`
  return sharp(Buffer.from(label))
    .composite([{ input: data }])
    .png()
    .toBuffer()
}

/** An FFmpeg source of soft bell tones. Each digit of the melody, read from the right, is a degree of the pentatonic scale. */
function tuneOf(melody: number, seconds: number): string {
  const degree = `mod(floor(${melody}/pow(10,mod(floor(t/0.625),8))),10)`
  const bell = `0.16*sin(2*PI*262*pow(2,floor(${degree}*2.4)/12)*t)*sin(PI*pow(mod(t/0.625,1),0.3))`
  return `aevalsrc='${bell}+0.04*sin(2*PI*131*t)*sin(PI*t/2.5)':s=22050:d=${seconds},afade=out:st=${seconds - 2}:d=2`
}

async function renderFilm({ name, title, cover, slides }: DemoFilm, melody: number, folder: string): Promise<void> {
  const all = [[cover, title] as const, ...slides]
  const seconds = all.length * slideSeconds
  const inputs: string[] = []
  const filters = [`${tuneOf(melody, seconds)}[sound]`]
  for (const [n, [scene, headline]] of all.entries()) {
    const [picture, label] = [join(folder, `picture${n}.png`), join(folder, `label${n}.png`)]
    await drawScene(scene).resize(slideWidth).toFile(picture)
    await sharp(await drawLabel(headline, n === 0 ? 56 : 32)).toFile(label)
    inputs.push('-framerate', `${framesPerSecond}`, '-i', picture, '-i', label)
    const pan = `format=rgb24,loop=${slideFrames - 1}:1,crop=${width}:${height}:${n % 2 === 0 ? 'n' : 'iw-ow-n'}:(ih-oh)/2`
    const position = n === 0 ? '(W-w)/2:84' : "'min(24,t*1600-w)':18"
    filters.push(`[${2 * n}]${pan}[pan${n}]`, `[pan${n}][${2 * n + 1}]overlay=${position}[slide${n}]`)
  }
  filters.push(`${all.map((_, n) => `[slide${n}]`).join('')}concat=${all.length}[film]`)
  const graph = ['-filter_complex', filters.join(';'), '-map', '[film]', '-map', '[sound]', '-t', `${seconds}`]
  const video = `-c:v libx264 -r ${framesPerSecond} -tune animation -crf 31 -g ${slideFrames} -pix_fmt yuv420p`
  const encoding = `${video} -c:a aac -b:a 14k -movflags +faststart`.split(' ')
  execFileSync('ffmpeg', ['-v', 'error', '-y', ...inputs, ...graph, ...encoding, join(here, `films/${name}.mp4`)])
  await drawScene(slides[0]?.[0] ?? cover)
    .resize(width, height)
    .composite([{ input: await drawLabel(title, 44), left: 24, top: 18 }])
    .jpeg({ quality: 70, mozjpeg: true })
    .toFile(join(here, `films/${name}.jpg`))
}

for (const name of scenes.keys())
  await drawScene(name)
    .resize(800)
    .jpeg({ quality: 72, mozjpeg: true })
    .toFile(join(here, `../../news/demo/pictures/${name}.jpg`))

const melodies = [1_232_432, 2_354_320, 1_243_453]
const folder = await mkdtemp(join(tmpdir(), 'films-'))
for (const [n, film] of Object.values(films).entries()) await renderFilm(film, melodies[n % melodies.length] ?? 0, folder)
await rm(folder, { recursive: true })
