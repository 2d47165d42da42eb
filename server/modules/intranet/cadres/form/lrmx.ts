/** Reads and writes `.lrmx`, the XML format of 任免审批表编辑器 that offices use to exchange forms. Its element names are in pinyin. */
import Builder from 'fast-xml-builder'
import { XMLParser, XMLValidator } from 'fast-xml-parser'
import { validationError } from '#platform'
import { isDay } from '#rules'
import { normalizeCadreName } from '../relatives.ts'
import { type ApprovalForm, type CareerLine, isMonth, formatCareerPeriod, type Schooling } from './content.ts'
import { encodePortrait } from './portrait.ts'

/** Apart from the photo, a form has only a few thousand characters. */
const maxBytes = 8 * 1024 * 1024
const maxElements = 1000
const maxTextLength = 10_000

const compactMonth = (month: string) => (isMonth(month) ? month.replace('-', '') : month)

const schoolingElements = (name: string, { education, degree, school, degreeSchool }: Schooling) => ({
  [`${name}_XueLi`]: education,
  [`${name}_XueWei`]: degree,
  [`${name}_XueLi_BiYeYuanXiaoXi`]: school,
  [`${name}_XueWei_BiYeYuanXiaoXi`]: degreeSchool,
})

/**
 * Writes a form as `.lrmx`. The watermark goes in an XML comment, which the editor ignores. The identity number stays empty, because the
 * form does not show it.
 */
export function formAsLrmx(form: ApprovalForm, watermark: string): Buffer {
  const day = form.filledOn.replaceAll('-', '')
  const Person = {
    XingMing: form.name,
    XingBie: form.sex,
    ChuShengNianYue: compactMonth(form.bornIn),
    MinZu: form.ethnicity,
    JiGuan: form.nativePlace,
    ChuShengDi: form.birthplace,
    RuDangShiJian: compactMonth(form.joinedPartyIn),
    CanJiaGongZuoShiJian: compactMonth(form.beganWorkIn),
    JianKangZhuangKuang: form.health,
    ZhuanYeJiShuZhiWu: form.professionalTitle,
    ShuXiZhuanYeYouHeZhuanChang: form.speciality,
    ...schoolingElements('QuanRiZhiJiaoYu', form.fullTime),
    ...schoolingElements('ZaiZhiJiaoYu', form.inService),
    XianRenZhiWu: form.holds,
    NiRenZhiWu: form.toHold,
    NiMianZhiWu: form.toLeave,
    JianLi: form.career.map((line) => `${formatCareerPeriod(line).padEnd(16)}  ${line.text}`).join('\n'),
    JiangChengQingKuang: form.rewards,
    NianDuKaoHeJieGuo: form.assessments,
    RenMianLiYou: form.reason,
    JiaTingChengYuan: {
      Item: form.kin.map((one) => ({
        ChengWei: one.relation,
        XingMing: one.name,
        ChuShengRiQi: compactMonth(one.bornIn),
        ZhengZhiMianMao: one.politics,
        GongZuoDanWeiJiZhiWu: one.work,
      })),
    },
    ChengBaoDanWei: form.submittedBy,
    JiSuanNianLingShiJian: day,
    TianBiaoShiJian: day,
    TianBiaoRen: form.filledBy,
    ShenFenZheng: '',
    ZhaoPian: form.photo?.toString('base64') ?? '',
    Version: '3.2.1.16',
  }
  const comment = `<!-- ${watermark.replaceAll(/-(?=-)/g, '- ').replaceAll(/[<>]/g, ' ')} -->`
  const xml = `<?xml version="1.0" encoding="utf-8"?>\n${new Builder({ format: true }).build({ Person })}${comment}\n`
  return Buffer.from(xml.replaceAll(/(?!\n)[\p{Cc}\p{Noncharacter_Code_Point}]/gu, ' '))
}

const unreadableError = (zh: string, en: string) =>
  validationError(
    'LRMX_UNREADABLE',
    'body',
    `${zh}请用任免审批表编辑器重新保存后再导入。`,
    `${en} Save it again in the form’s editor, and import that.`,
  )

/** Editors save as UTF-8 or UTF-16, older ones as GBK. */
function decode(bytes: Buffer): string {
  const encodings = bytes[0] === 0xff && bytes[1] === 0xfe ? ['utf-16le'] : ['utf-8', 'gb18030']
  for (const encoding of encodings) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes)
    } catch {
      // Try the next encoding.
    }
  }
  throw unreadableError('无法识别文件编码。', 'The file encoding is not recognised.')
}

type Elements = Record<string, unknown>
const elementsOf = (value: unknown): Elements => (typeof value === 'object' && value !== null ? (value as Elements) : {})

function textOf(within: Elements, name: string): string {
  const value = within[name] ?? ''
  if (typeof value !== 'string') throw unreadableError(`文件中的 ${name} 不是有效文本。`, `${name} in the file is not valid text.`)
  if (name !== 'ZhaoPian' && value.length > maxTextLength)
    throw unreadableError(`文件中的 ${name} 过长，请精简。`, `${name} in the file is too long.`)
  return value
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/(?!\n)[\p{Cc}\p{Noncharacter_Code_Point}]/gu, ' ')
    .trim()
}

/** Parses 197503, 19750312, 1975.3 or 1975年3月 as `1975-03`. Returns other text unchanged. */
function parseMonth(text: string): string {
  const [, year, month = ''] = /^(\d{4})[-./年]?(\d{1,2})(?:[-./月]?\d{1,2}日?|月)?$/.exec(text) ?? []
  const read = `${year}-${month.padStart(2, '0')}`
  return isMonth(read) ? read : text
}

function parseCareerLine(line: string): CareerLine {
  const [, first = '', last = '', text = ''] = /^(\d{4}\.\d{1,2})\s*[-—–－~～]+\s*(?:(\d{4}\.\d{1,2})|至?今)?(.*)$/.exec(line) ?? []
  const [from, until] = [parseMonth(first), parseMonth(last)]
  return isMonth(from) && (until === '' || isMonth(until)) ? { from, until, text: text.trim() } : { from: '', until: '', text: line }
}

function parse(bytes: Buffer): Elements {
  if (bytes.length > maxBytes) throw unreadableError('文件超过 8 MB，请压缩照片。', 'The file is larger than 8 MB; use a smaller photo.')
  const xml = decode(bytes)
  // Entities can be declared only in a DOCTYPE, so rejecting it prevents external entities and entity expansion.
  if (/<!(DOCTYPE|ENTITY)/i.test(xml))
    throw unreadableError('文件含有不支持的声明（DOCTYPE）。', 'The file contains an unsupported DOCTYPE.')
  const broken = unreadableError('.lrmx 文件不完整。', 'The .lrmx file is incomplete.')
  if (xml.split('<', 2 * maxElements + 1).length > 2 * maxElements || XMLValidator.validate(xml) !== true) throw broken
  try {
    const parser = new XMLParser({ parseTagValue: false, htmlEntities: true, isArray: (name) => name === 'Item' })
    return elementsOf(elementsOf(parser.parse(xml))['Person'])
  } catch {
    throw broken
  }
}

/**
 * Parses an `.lrmx` file.
 * @param today the default for a form without a date
 * @throws LRMX_UNREADABLE
 */
export async function readLrmx(bytes: Buffer, today: string): Promise<ApprovalForm> {
  const person = parse(bytes)
  const text = (name: string) => textOf(person, name)
  if (text('XingMing') === '') throw unreadableError('文件缺少姓名。', 'The name is missing from the file.')
  const schooling = (name: string) => ({
    education: text(`${name}_XueLi`),
    degree: text(`${name}_XueWei`),
    school: text(`${name}_XueLi_BiYeYuanXiaoXi`),
    degreeSchool: text(`${name}_XueWei_BiYeYuanXiaoXi`),
  })
  const items = elementsOf(person['JiaTingChengYuan'])['Item']
  const filledOn = text('TianBiaoShiJian').replace(/^(\d{4})\D?(\d\d)\D?(\d\d)$/, '$1-$2-$3')
  return {
    name: normalizeCadreName(text('XingMing')),
    sex: text('XingBie'),
    bornIn: parseMonth(text('ChuShengNianYue')),
    ethnicity: text('MinZu'),
    nativePlace: text('JiGuan'),
    birthplace: text('ChuShengDi'),
    joinedPartyIn: parseMonth(text('RuDangShiJian')),
    beganWorkIn: parseMonth(text('CanJiaGongZuoShiJian')),
    health: text('JianKangZhuangKuang'),
    professionalTitle: text('ZhuanYeJiShuZhiWu'),
    speciality: text('ShuXiZhuanYeYouHeZhuanChang'),
    fullTime: schooling('QuanRiZhiJiaoYu'),
    inService: schooling('ZaiZhiJiaoYu'),
    holds: text('XianRenZhiWu'),
    toHold: text('NiRenZhiWu'),
    toLeave: text('NiMianZhiWu'),
    career: text('JianLi')
      .split('\n')
      .map((line) => line.trim())
      .filter(Boolean)
      .map(parseCareerLine),
    rewards: text('JiangChengQingKuang'),
    assessments: text('NianDuKaoHeJieGuo'),
    reason: text('RenMianLiYou'),
    kin: (Array.isArray(items) ? items.map(elementsOf) : [])
      .map((one) => ({
        relation: textOf(one, 'ChengWei'),
        name: normalizeCadreName(textOf(one, 'XingMing')),
        bornIn: parseMonth(textOf(one, 'ChuShengRiQi')),
        politics: textOf(one, 'ZhengZhiMianMao'),
        work: textOf(one, 'GongZuoDanWeiJiZhiWu'),
      }))
      // The editor saves its empty rows too.
      .filter((one) => Object.values(one).some(Boolean)),
    submittedBy: text('ChengBaoDanWei'),
    approval: '',
    administration: '',
    filledBy: text('TianBiaoRen'),
    filledOn: isDay(filledOn) ? filledOn : today,
    ...(text('ZhaoPian') === '' ? {} : { photo: await encodePortrait(Buffer.from(text('ZhaoPian'), 'base64')) }),
  }
}
