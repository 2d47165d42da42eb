/** Symbol fonts show a sign in place of a letter: R in Wingdings 2 is a ticked box. */

/** @param ranges consecutive signs, by the code of the first */
const toTable = (ranges: Record<number, string>) =>
  new Map(Object.entries(ranges).flatMap(([first, signs]) => Array.from(signs, (sign, index) => [Number(first) + index, sign] as const)))

const fonts = new Map([
  [
    'symbol',
    toTable({
      0x21: '!∀#∃%&∋()∗+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}~',
      0xa1: 'ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…|—↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓◊〈®©™∑',
      0xf1: '〉∫',
    }),
  ],
  [
    'wingdings',
    toTable({
      0x28: '☎✆✉✉',
      0x45: '☜☞',
      0x4a: '☺😐☹',
      0x6c: '●❍■□□❑❒⬧⧫◆❖⬥☒',
      0x80: '⓪①②③④⑤⑥⑦⑧⑨⑩⓿❶❷❸❹❺❻❼❽❾❿',
      0x9e: '·•▪○○○◉◎❍▪☐',
      0xaa: '✦★',
      0xb2: '✧',
      0xd8: '➢',
      0xdf: '←→↑↓↖↗↙↘←→↑↓↖↗↙↘⇦⇨⇧⇩⇔',
      0xfb: '✗✓☒☑',
    }),
  ],
  ['wingdings 2', toTable({ 0x2a: '☐', 0x4f: '✗✓☒☑☒☒', 0x69: '⓪①②③④⑤⑥⑦⑧⑨⑩⓿❶❷❸❹❺❻❼❽❾❿', 0x97: '●●○', 0xa2: '■☐' })],
  ['wingdings 3', toTable({ 0x70: '▲▼△▽◀▶◁▷' })],
  ['webdings', toTable({ 0x61: '✓', 0x63: '☐' })],
  ['mt extra', toTable({})],
])

/** Returns the text in pieces, as it looks in this font. An unknown sign is undefined. */
export function decodeSymbols(text: string, font: string): (string | undefined)[] {
  const table = fonts.get(font.toLowerCase())
  if (table === undefined && !/[\uf020-\uf0ff]/.test(text)) return [text]
  return Array.from(text, (character) => {
    const code = character.charCodeAt(0)
    const isSymbol = code >> 8 === 0xf0 || (table !== undefined && code < 0x100 && character.trim() !== '')
    if (!isSymbol) return character
    return code === 0xf020 ? ' ' : table?.get(code & 0xff)
  })
}
