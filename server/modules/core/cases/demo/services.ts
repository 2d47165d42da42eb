/** Demo service cases at the station of 金水河村: recent applications, a result awaiting collection, and a mandate. */
import { agencyId } from '#modules/directory/agencies'
import { addDays, checkCharacter } from '#rules'
import type { DemoCase } from './demoCase.ts'

const area = '532530102201'
const at = agencyId(area)

/** Builds a fictitious person. No real identity number has this area code. */
function person(name: string, born: string) {
  const digits = `530000${born}901`
  return { name, identityNumber: `${digits}${checkCharacter(digits)}`, phone: '' }
}

const allowance = (name: string, born: string, daysAgo: number): DemoCase['steps'] => [
  ['open', 'citizen', '', daysAgo, { applicant: person(name, born), account: '6230000000004321', delivery: 'STATION' }],
  ['accept', 'window', '', daysAgo - 1],
  ['examine', 'department', '', daysAgo - 4, { fits: true }],
  ['grant', 'head', '', daysAgo - 5, { amount: 5000 }],
]

export const serviceCases: readonly DemoCase[] = [
  {
    procedure: 'service.old-age-allowance',
    at,
    area,
    steps: [...allowance('邓阿婆', '19410305', 12), ['handAtStation', 'station', '', 5]],
  },
  { procedure: 'service.old-age-allowance', at, area, steps: allowance('盘老三', '19430817', 6) },
  {
    procedure: 'home-visit',
    at,
    area,
    steps: [['open', 'citizen', '', 0, { who: '邓阿婆', house: '下寨12号', what: '腿脚不便，想办养老金资格认证' }]],
  },
  {
    procedure: 'mandate',
    at,
    area,
    steps: [
      [
        'open',
        'citizen',
        '',
        8,
        (today) => ({ applicant: person('盘老三', '19430817'), matters: ['CIVIL_AFFAIRS'], until: addDays(today, 90), house: '上寨7号' }),
      ],
      ['agree', 'agent', '', 8, { seen: true }],
    ],
  },
]
