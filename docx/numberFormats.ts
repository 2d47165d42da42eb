/** The formats of automatic numbers (ECMA-376, 17.18.59). */

type Format = (value: number) => string

const chineseDigits = '〇一二三四五六七八九'
const [stems, branches] = ['甲乙丙丁戊己庚辛壬癸', '子丑寅卯辰巳午未申酉戌亥']

const byDigit =
  (digits: string): Format =>
  (value) =>
    String(value).replaceAll(/\d/g, (digit) => digits.charAt(Number(digit)))
/** Word continues with Arabic numbers after the last sign. */
const bySign =
  (signs: string): Format =>
  (value) =>
    signs[value - 1] ?? String(value)

const withUnits =
  (digits: string, units: string): Format =>
  (value) => {
    if (value === 0 || value > 99_999) return byDigit(digits)(value)
    const places = Array.from(String(value), Number)
    const text = places
      .map((digit, index) => (digit === 0 ? '零' : digits.charAt(digit) + units.charAt(places.length - index - 2)))
      .join('')
    return text.replaceAll(/零+/g, '零').replace(/零$/, '').replace(/^一十/, '十')
  }

const counting = withUnits(chineseDigits, '十百千万')
const shortCounting: Format = (value) => (value < 100 ? counting(value) : byDigit(chineseDigits)(value))
const letter: Format = (value) => String.fromCharCode(65 + ((value - 1) % 26)).repeat(Math.min(Math.ceil(value / 26), 30))
const romanSigns = { M: 1000, CM: 900, D: 500, CD: 400, C: 100, XC: 90, L: 50, XL: 40, X: 10, IX: 9, V: 5, IV: 4, I: 1 }

function roman(value: number): string {
  let [text, rest] = ['', value]
  for (const [sign, size] of Object.entries(romanSigns)) {
    text += sign.repeat(Math.floor(rest / size))
    rest %= size
  }
  return text
}

const circled = bySign('①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳')
const fullWidth = byDigit('０１２３４５６７８９')

const formats = new Map(
  Object.entries<Format>({
    none: () => '',
    bullet: () => '',
    decimal: String,
    decimalHalfWidth: String,
    decimalZero: (value) => String(value).padStart(2, '0'),
    decimalFullWidth: fullWidth,
    decimalFullWidth2: fullWidth,
    decimalEnclosedCircle: circled,
    decimalEnclosedCircleChinese: circled,
    decimalEnclosedFullstop: bySign('⒈⒉⒊⒋⒌⒍⒎⒏⒐⒑⒒⒓⒔⒕⒖⒗⒘⒙⒚⒛'),
    decimalEnclosedParen: bySign('⑴⑵⑶⑷⑸⑹⑺⑻⑼⑽⑾⑿⒀⒁⒂⒃⒄⒅⒆⒇'),
    numberInDash: (value) => `- ${value} -`,
    ordinal: (value) => `${value}${(Math.floor(value / 10) % 10 === 1 ? undefined : ['th', 'st', 'nd', 'rd'][value % 10]) ?? 'th'}`,
    upperLetter: letter,
    lowerLetter: (value) => letter(value).toLowerCase(),
    upperRoman: roman,
    lowerRoman: (value) => roman(value).toLowerCase(),
    chineseCounting: shortCounting,
    chineseCountingThousand: counting,
    chineseLegalSimplified: withUnits('零壹贰叁肆伍陆柒捌玖', '拾佰仟万'),
    // Word chooses this format when a Chinese user types 一、.
    japaneseCounting: counting,
    japaneseDigitalTenThousand: byDigit(chineseDigits),
    koreanDigital2: byDigit('零一二三四五六七八九'),
    taiwaneseCounting: shortCounting,
    taiwaneseCountingThousand: counting,
    taiwaneseDigital: byDigit(chineseDigits),
    ideographDigital: byDigit(chineseDigits),
    ideographLegalTraditional: withUnits('零壹貳參肆伍陸柒捌玖', '拾佰仟萬'),
    ideographEnclosedCircle: bySign('㈠㈡㈢㈣㈤㈥㈦㈧㈨㈩'),
    ideographTraditional: bySign(stems),
    ideographZodiac: bySign(branches),
    ideographZodiacTraditional: (value) => stems.charAt((value - 1) % 10) + branches.charAt((value - 1) % 12),
  }),
)

/** Returns undefined for an unknown format. A custom format is given by its examples, such as `001, 002, 003, ...`. */
export function formatNumber(value: number, format: string): string | undefined {
  const width = /^0{1,5}1(?=,)/.exec(format)?.[0].length
  return width === undefined ? formats.get(format)?.(value) : String(value).padStart(width, '0')
}
