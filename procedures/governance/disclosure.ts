/**
 * Disclosure of party, village and financial affairs (党务、村（居）务、财务公开). One person writes it and another reviews it. It is then
 * public until its end date; some party affairs are for members only. Source: 村民委员会组织法 35, 37, 城市居民委员会组织法 34, 36,
 * 党务公开条例 2, 15.
 */
import { reach } from '../learning/threeReviews.ts'
import { procedure } from '../engine/procedure.ts'

const moneyField = { type: 'money', when: 'answers.kind == "MONEY"' } as const
const publishedStateSettings = {
  until: 'until',
  least: 'VILLAGE-OPEN.shown',
  within: 'OPEN-TIMES.longest',
  otherwise: 'end',
  paper: { zh: '公开栏张贴件', en: 'For the notice board' },
} as const

export const disclosure = procedure({
  code: 'disclosure',
  version: 1,
  area: 'governance',
  words: { zh: '党务、村（居）务、财务公开', en: 'Open affairs' },
  about: {
    zh: '村里的事、党组织的事、集体的账，写下来经另一个人审核，就在手机上公开。谁都可以看，也可以提问。',
    en: 'What the village, its party organisation and its accounts have to tell: written by one, checked by another, then read by everybody, who may ask.',
  },
  basis: 'VILLAGE-OPEN',
  sides: { writer: { may: 'take:case' }, head: { may: 'decide:case' }, machine: 'machine' },
  forms: {
    content: {
      title: { words: { zh: '公开什么？', en: 'What is told?' }, short: { zh: '标题', en: 'Title' }, type: 'text', listed: true },
      kind: {
        words: { zh: '属于哪一类？', en: 'Of which kind?' },
        short: { zh: '类别', en: 'Kind' },
        type: 'one of',
        listed: true,
        options: {
          PARTY: { zh: '党务', en: 'Party affairs' },
          VILLAGE: { zh: '村（居）务', en: 'Village or community affairs' },
          MONEY: { zh: '财务', en: 'Accounts' },
        },
      },
      text: { words: { zh: '具体内容', en: 'What it says' }, short: { zh: '内容', en: 'Text' }, type: 'text', long: true },
      income: {
        words: { zh: '这一期收入多少钱（元）？', en: 'How much came in (yuan)?' },
        short: { zh: '收入', en: 'Income' },
        ...moneyField,
      },
      spent: {
        words: { zh: '这一期支出多少钱（元）？', en: 'How much was spent (yuan)?' },
        short: { zh: '支出', en: 'Spending' },
        ...moneyField,
      },
      files: {
        words: { zh: '附上清单或照片', en: 'Lists or photos' },
        short: { zh: '附件', en: 'Attached' },
        type: 'files',
        optional: true,
      },
      reach: { ...reach, when: 'answers.kind == "PARTY"' },
      publisher: {
        words: {
          zh: '以哪个单位的名义公布？写全称，如“某某村村民委员会”',
          en: 'In whose name? The full name, such as that of the village committee',
        },
        short: { zh: '公布单位', en: 'Published by' },
        type: 'text',
        when: 'answers.kind != "PARTY"',
      },
      overseen: {
        words: { zh: '村（居）务监督委员会谁看过？', en: 'Who of the supervisory committee has read it?' },
        short: { zh: '村（居）务监督', en: 'Read by the supervisors' },
        type: 'text',
        when: 'answers.kind != "PARTY"',
      },
      until: {
        words: { zh: '公开到哪天？写得太短的，按规定的最少天数公开', en: 'Shown until when? At least as long as the rules say' },
        short: { zh: '公开到', en: 'Until' },
        type: 'day',
        lies: 'ahead',
      },
    },
    publish: {
      clean: {
        words: {
          zh: '查过了吗：没有涉密内容，身份证号、银行账号、电话和病情都遮住了？',
          en: 'Checked: no secrets, and identity numbers, accounts, telephones and illnesses are covered?',
        },
        short: { zh: '已查保密和个人信息', en: 'Secrets and personal data checked' },
        type: 'yes/no',
        must: { hold: 'answers.clean', says: { zh: '先退回，遮住再公开。', en: 'Send it back and have them covered first.' } },
      },
    },
    fault: {
      fault: {
        words: { zh: '哪里要改？', en: 'What must be corrected?' },
        short: { zh: '要改的地方', en: 'To be corrected' },
        type: 'text',
      },
    },
    reason: {
      reason: { words: { zh: '为什么收回？', en: 'Why is it taken back?' }, short: { zh: '收回原因', en: 'Reason' }, type: 'text' },
    },
  },
  inner: ['fault', 'reason'],
  opens: { by: 'writer', form: 'content', state: 'WRITTEN' },
  states: {
    WRITTEN: { words: { zh: '待审核', en: 'To be checked' }, within: 'OPEN-TIMES.check' },
    RETURNED: { words: { zh: '待修改', en: 'To be corrected' }, within: 'OPEN-TIMES.check' },
    // A legally required disclosure must be corrected and republished. One person alone cannot remove it.
    TAKEN_BACK: { words: { zh: '收回改正中', en: 'Taken back to be corrected' }, within: 'OPEN-TIMES.check' },
    SHOWN: { words: { zh: '公开中', en: 'Open to all' }, shown: 'everybody', ...publishedStateSettings },
    SHOWN_BELOW: { words: { zh: '党内公开中', en: 'Open to members' }, shown: 'below', ...publishedStateSettings },
    ENDED: { words: { zh: '公开期满', en: 'Its time is over' }, end: 'done' },
    DROPPED: { words: { zh: '不公开了', en: 'Not shown any more' }, end: 'withdrawn' },
  },
  steps: {
    publish: {
      words: { zh: '审核通过并公开', en: 'Check and publish' },
      from: 'WRITTEN',
      by: 'head',
      to: [{ when: 'answers.kind == "PARTY" && answers.reach == "BELOW"', to: 'SHOWN_BELOW' }, { to: 'SHOWN' }],
      form: 'publish',
      notWhoDid: ['open', 'correct', 'repair'],
    },
    sendBack: {
      words: { zh: '退回修改', en: 'Send back' },
      from: 'WRITTEN',
      by: 'head',
      to: 'RETURNED',
      form: 'fault',
      most: 3,
      notWhoDid: ['open', 'correct', 'repair'],
    },
    correct: { words: { zh: '改好再交', en: 'Correct it' }, from: 'RETURNED', by: 'writer', to: 'WRITTEN', form: 'content', most: 9 },
    drop: { words: { zh: '不公开了', en: 'Do not show it' }, from: 'RETURNED', by: 'writer', to: 'DROPPED' },
    takeBack: {
      words: { zh: '收回来改', en: 'Take it back to correct it' },
      from: ['SHOWN', 'SHOWN_BELOW'],
      by: ['writer', 'head'],
      to: 'TAKEN_BACK',
      form: 'reason',
      anytime: true,
      most: 9,
    },
    repair: { words: { zh: '改好再交', en: 'Correct it' }, from: 'TAKEN_BACK', by: 'writer', to: 'WRITTEN', form: 'content' },
    end: { words: { zh: '公开期满', en: 'Its time is over' }, from: ['SHOWN', 'SHOWN_BELOW'], by: 'machine', to: 'ENDED' },
  },
  whole: [],
})
