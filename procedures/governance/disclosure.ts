/**
 * Disclosure of party, village and financial affairs (党务、村（居）务、财务公开). One person writes it and another reviews it. It is then
 * public until its end date; some party affairs are for members only. Source: 村民委员会组织法 35, 37, 城市居民委员会组织法 34, 36,
 * 党务公开条例 2, 15.
 */
import { disclosureCategories } from '#contract/media/news'
import { reach } from '../learning/threeReviews.ts'
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

const moneyField = { type: 'money', when: 'answers.kind == "MONEY"' } as const
const publishedStateSettings = {
  until: 'until',
  least: 'VILLAGE-OPEN.shown',
  within: 'OPEN-TIMES.longest',
  otherwise: 'end',
  paper: { zh: '公开栏张贴件', en: 'Notice board copy' },
} as const

export const disclosure = procedure({
  code: 'disclosure',
  version: 1,
  area: 'governance',
  words: { zh: '党务、村（居）务、财务公开', en: 'Public disclosure' },
  about: {
    zh: '党务、村（居）务、财务事项经审核后公开，群众可查看并提问。',
    en: 'Publish Party, village and financial affairs after review. Readers can ask questions.',
  },
  basis: 'VILLAGE-OPEN',
  sides: { writer: { may: 'edit:content' }, head: { may: 'approve:content' }, machine: 'machine' },
  forms: {
    content: {
      title: { words: { zh: '公开什么？', en: 'What is the title?' }, short: { zh: '标题', en: 'Title' }, type: 'text', listed: true },
      kind: {
        words: { zh: '属于哪一类？', en: 'Which category?' },
        short: { zh: '类别', en: 'Category' },
        type: 'one of',
        listed: true,
        options: disclosureCategories.words,
      },
      text: { words: { zh: '具体内容', en: 'Details' }, short: { zh: '内容', en: 'Content' }, type: 'text', long: true },
      income: {
        words: { zh: '这一期收入多少钱（元）？', en: 'How much came in (yuan)?' },
        short: { zh: '本期收入', en: 'Income' },
        ...moneyField,
      },
      spent: {
        words: { zh: '这一期支出多少钱（元）？', en: 'How much was spent (yuan)?' },
        short: { zh: '本期支出', en: 'Spending' },
        ...moneyField,
      },
      files: {
        words: { zh: '附上清单或照片', en: 'Lists or photos' },
        short: { zh: '附件', en: 'Attachments' },
        type: 'files',
        optional: true,
      },
      reach: { ...reach, when: 'answers.kind == "PARTY"' },
      publisher: {
        words: {
          zh: '以哪个单位的名义公布？请填写全称，如“某某村村民委员会”',
          en: 'What is the publisher’s full name?',
        },
        short: { zh: '公布单位', en: 'Published by' },
        type: 'text',
        when: 'answers.kind != "PARTY"',
      },
      overseen: {
        words: { zh: '村（居）务监督委员会谁看过？', en: 'Which supervisory committee member reviewed it?' },
        short: { zh: '监督委员会审核人', en: 'Supervisory reviewer' },
        type: 'text',
        when: 'answers.kind != "PARTY"',
      },
      until: {
        words: { zh: '公开到哪天？不足规定天数的，按规定天数公开', en: 'When does publication end? The minimum period applies' },
        short: { zh: '公开截止日期', en: 'End date' },
        type: 'day',
        lies: 'ahead',
      },
    },
    publish: {
      clean: {
        words: {
          zh: '查过了吗：没有涉密内容，身份证号、银行账号、电话和病情都遮住了？',
          en: 'Is it free of classified content, with ID, account, phone and health details redacted?',
        },
        short: { zh: '已通过保密和隐私审查', en: 'Confidentiality and privacy cleared' },
        type: 'yes/no',
        must: { hold: 'answers.clean', says: { zh: '请先退回，脱敏后再公开。', en: 'Return it for redaction before publishing.' } },
      },
    },
    fault: {
      fault: {
        words: { zh: '哪里要改？', en: 'What must be corrected?' },
        short: { zh: '修改意见', en: 'Changes required' },
        type: 'text',
      },
    },
    reason: {
      reason: { words: { zh: '为什么收回？', en: 'Why is it being recalled?' }, short: { zh: '撤回原因', en: 'Reason' }, type: 'text' },
    },
  },
  inner: ['fault', 'reason'],
  voiding: { remedy: remedies.published },
  opens: { by: 'writer', form: 'content', state: 'WRITTEN' },
  states: {
    WRITTEN: { words: { zh: '待审核', en: 'Awaiting review' }, within: 'OPEN-TIMES.check' },
    RETURNED: { words: { zh: '待修改', en: 'Awaiting revision' }, within: 'OPEN-TIMES.check' },
    // A legally required disclosure must be corrected and republished. One person alone cannot remove it.
    TAKEN_BACK: { words: { zh: '撤回修改中', en: 'Recalled for revision' }, within: 'OPEN-TIMES.check' },
    SHOWN: { words: { zh: '公开中', en: 'Published' }, shown: 'everybody', ...publishedStateSettings },
    SHOWN_BELOW: { words: { zh: '党内公开中', en: 'Published to members' }, shown: 'below', ...publishedStateSettings },
    ENDED: { words: { zh: '公开期满', en: 'Publication ended' }, end: 'done' },
    DROPPED: { words: { zh: '已取消公开', en: 'Cancelled' }, end: 'withdrawn' },
  },
  steps: {
    publish: {
      words: { zh: '审核通过并公开', en: 'Approve and publish' },
      from: 'WRITTEN',
      by: 'head',
      to: [{ when: 'answers.kind == "PARTY" && answers.reach == "BELOW"', to: 'SHOWN_BELOW' }, { to: 'SHOWN' }],
      form: 'publish',
      notWhoDid: ['open', 'correct', 'repair'],
    },
    sendBack: {
      words: { zh: '退回修改', en: 'Return for revision' },
      from: 'WRITTEN',
      by: 'head',
      to: 'RETURNED',
      form: 'fault',
      most: 3,
      notWhoDid: ['open', 'correct', 'repair'],
    },
    correct: {
      words: { zh: '修改后重新提交', en: 'Edit and resubmit' },
      from: 'RETURNED',
      by: 'writer',
      to: 'WRITTEN',
      form: 'content',
      most: 9,
    },
    drop: { words: { zh: '取消公开', en: 'Cancel publication' }, from: 'RETURNED', by: 'writer', to: 'DROPPED' },
    takeBack: {
      words: { zh: '撤回修改', en: 'Recall for revision' },
      from: ['SHOWN', 'SHOWN_BELOW'],
      by: ['writer', 'head'],
      to: 'TAKEN_BACK',
      form: 'reason',
      anytime: true,
      most: 9,
    },
    repair: { words: { zh: '修改后重新提交', en: 'Edit and resubmit' }, from: 'TAKEN_BACK', by: 'writer', to: 'WRITTEN', form: 'content' },
    end: { words: { zh: '公开期满', en: 'Publication ended' }, from: ['SHOWN', 'SHOWN_BELOW'], by: 'machine', to: 'ENDED' },
  },
  whole: [],
})
