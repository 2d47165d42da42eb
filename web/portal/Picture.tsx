/** The front page's pictures. They take the theme's colours, so they follow the operator's brand colour and dark mode. */
import type { ReactElement } from 'react'
import type { EntryKey } from './entries.ts'

/** A class of portal.css, and a path in a box of 240 × 120. */
type Shape = [paint: 'paper' | 'brand' | 'blue' | 'gold' | 'navy' | 'text' | 'stroke' | 'link', path: string]

const box = (x: number, y: number, width: number, height: number, r = 3): string =>
  `M${x + r} ${y}h${width - 2 * r}q${r} 0 ${r} ${r}v${height - 2 * r}q0 ${r}-${r} ${r}h${2 * r - width}q-${r} 0-${r}-${r}v${2 * r - height}q0-${r} ${r}-${r}z`
const dot = (x: number, y: number, r: number): string => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0z`
const person = (x: number, y: number, r: number): string =>
  `${dot(x, y, r)}M${x - 2 * r} ${y + 3.4 * r}a${2 * r} ${2 * r} 0 0 1 ${4 * r} 0z`
const lines = (x: number, y: number, ...widths: number[]): string => widths.map((width, n) => box(x, y + 12 * n, width, 5, 2)).join('')
const bars = (x: number, bottom: number, ...heights: number[]): string =>
  heights.map((height, n) => box(x + 14 * n, bottom - height, 9, height, 2)).join('')
const hexagon = (x: number, y: number): string => `M${x} ${y - 11}l10 5.5v11l-10 5.5-10-5.5v-11z`
const pin = (x: number, y: number): string => `M${x} ${y}c-20-22-12-36 0-36s20 14 0 36z`

const pictures: Record<EntryKey, Shape[]> = {
  phone: [
    ['paper', box(84, 10, 72, 120, 10)],
    ['brand', box(90, 16, 60, 26, 5) + box(92, 50, 11, 11) + box(122, 50, 11, 11)],
    ['blue', box(107, 50, 11, 11) + box(137, 50, 11, 11) + box(92, 65, 11, 11) + box(122, 65, 11, 11)],
    ['gold', box(107, 65, 11, 11) + box(137, 65, 11, 11)],
    ['text', lines(92, 86, 56, 40, 50)],
  ],
  console: [
    ['paper', box(36, 14, 168, 96, 6)],
    ['brand', box(36, 14, 34, 96, 6) + bars(82, 100, 18, 28, 22, 38)],
    ['blue', box(80, 24, 34, 22) + box(120, 24, 34, 22)],
    ['gold', box(160, 24, 34, 22)],
    ['text', lines(146, 60, 48, 40, 48, 30)],
  ],
  screen: [
    ['navy', box(28, 10, 184, 92, 6) + box(100, 104, 40, 6)],
    ['blue', hexagon(109, 40) + hexagon(131, 40) + hexagon(98, 59) + hexagon(142, 59) + hexagon(109, 78) + bars(38, 88, 20, 34, 46)],
    ['gold', hexagon(120, 59) + hexagon(131, 78) + lines(164, 36, 36, 24, 30, 18)],
  ],
  party: [
    ['paper', box(70, 12, 100, 48, 5)],
    ['text', lines(84, 27, 72, 50)],
    ['brand', person(120, 74, 10) + person(48, 80, 8) + person(192, 80, 8)],
    ['gold', person(82, 80, 8) + person(158, 80, 8)],
  ],
  cadres: [
    ['gold', box(56, 14, 56, 20, 5) + box(56, 22, 128, 86, 6)],
    ['paper', box(66, 32, 108, 68, 4)],
    ['brand', person(92, 54, 9)],
    ['text', lines(120, 46, 44, 32, 44, 26)],
  ],
  servants: [
    ['paper', box(52, 78, 44, 32) + box(98, 62, 44, 48) + box(144, 46, 44, 64)],
    ['blue', person(74, 52, 7) + person(120, 36, 7)],
    ['brand', person(166, 20, 7)],
    ['text', lines(60, 88, 28) + lines(106, 72, 28, 20) + lines(152, 56, 28, 20, 28)],
  ],
  talent: [
    ['link', 'M120 60L62 36M120 60L62 88M120 60L178 36M120 60L178 88'],
    ['paper', dot(120, 60, 32) + dot(62, 36, 17) + dot(62, 88, 17) + dot(178, 36, 17) + dot(178, 88, 17)],
    ['brand', person(120, 48, 9)],
    ['blue', person(62, 29, 4.5) + person(178, 81, 4.5)],
    ['gold', person(62, 81, 4.5) + person(178, 29, 4.5)],
  ],
  data: [
    ['paper', box(40, 14, 160, 94, 6)],
    ['blue', bars(54, 96, 20, 32, 28, 44, 54) + 'M162 60V34a26 26 0 1 0 26 26z'],
    ['gold', 'M165 57V32a25 25 0 0 1 25 25z'],
    ['stroke', 'M58 62l14-12 14 4 14-16 14-10'],
  ],
  command: [
    ['paper', 'M44 34l50-14 52 14 50-14v76l-50 14-52-14-50 14z'],
    ['link', 'M72 86l48-14 50 12'],
    ['brand', pin(120, 68)],
    ['blue', dot(72, 86, 7) + dot(170, 84, 7)],
    ['paper', dot(120, 46, 5)],
  ],
  media: [
    ['navy', box(56, 12, 128, 72, 6)],
    ['gold', 'M110 32l28 16-28 16z'],
    ['paper', box(56, 90, 38, 20) + box(146, 90, 38, 20)],
    ['brand', box(101, 90, 38, 20)],
  ],
  training: [
    ['paper', 'M120 40q-30-18-66-8v68q36-10 66 8q30-18 66-8V32q-36-10-66 8z'],
    ['text', lines(66, 54, 42, 34, 42) + lines(132, 66, 42, 34)],
    ['brand', 'M158 12l38 15-38 15-38-15zM140 38l18 7 18-7v12q-18 10-36 0z'],
    ['gold', box(190, 28, 4, 22, 2)],
  ],
  exhibition: [
    ['paper', box(34, 26, 48, 46) + box(90, 14, 60, 62) + box(158, 26, 48, 46)],
    ['brand', 'M96 70l18-30 12 16 6-8 12 22z' + person(82, 88, 7)],
    ['blue', 'M39 67l14-22 24 22zM163 67l22-26 16 26z' + person(160, 88, 7)],
    ['gold', dot(134, 30, 7) + dot(69, 39, 5)],
  ],
  governance: [
    ['paper', box(40, 52, 34, 56) + box(166, 40, 34, 68)],
    ['text', lines(48, 62, 18, 18, 18) + lines(174, 50, 18, 18, 18, 18)],
    ['blue', box(82, 40, 76, 56, 8) + box(104, 30, 32, 16)],
    ['paper', dot(120, 68, 18)],
    ['gold', dot(120, 68, 10)],
  ],
  services: [
    ['blue', person(100, 46, 11)],
    ['paper', box(48, 82, 144, 26) + box(138, 24, 42, 52)],
    ['text', lines(146, 33, 26, 18)],
    ['brand', dot(166, 63, 7)],
  ],
  extranet: [
    ['link', 'M120 50L62 92M120 50v42M120 50l58 42'],
    ['blue', dot(100, 44, 17) + dot(124, 34, 22) + dot(146, 46, 15)],
    ['blue', box(100, 44, 46, 17)],
    ['paper', box(53, 80, 18, 30) + box(100, 82, 40, 26) + box(156, 80, 44, 28)],
  ],
  intranet: [
    ['paper', 'M120 10l46 14v34q0 36-46 54q-46-18-46-54V24z'],
    ['stroke', 'M108 54V44a12 12 0 0 1 24 0v10'],
    ['brand', box(100, 52, 40, 32, 5)],
    ['gold', dot(120, 68, 5)],
  ],
}

export const Picture = ({ name }: { name: EntryKey }): ReactElement => (
  <svg className="portal-picture" viewBox="0 0 240 120" aria-hidden>
    {pictures[name].map(([paint, path]) => (
      <path key={path} className={paint} d={path} />
    ))}
  </svg>
)
