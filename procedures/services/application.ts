/** The application form and the intake stage, shared by service items and life events. */
import type { LocalizedText } from '#rules'
import { type Field, type Form, say, type State, type Step } from '../engine/procedure.ts'
import { questions as usual } from './catalogue/questions.ts'
import { deliveries, type Item, type RequiredDocument } from './item.ts'

/** Formats a legal basis as a citation: 《社会救助暂行办法》第十一条. Titles of laws are not translated. */
export function formatLegalBasis(basis: string): LocalizedText {
  const title = basis.replace(/^(.+?)( (第.+))?$/, '《$1》$3')
  return say(title, title)
}

const documentOptions = (papers: readonly RequiredDocument[]) => Object.fromEntries(papers.map(({ key, name }) => [key, name]))

const applicantFields: Form = {
  applicant: {
    words: say('给谁办？', 'Who is it for?'),
    short: say('申请人', 'Applicant'),
    type: 'person',
    why: say('凭身份证号查部门已有的材料，不用再交。', 'With this number offices find what they hold, so that you need not bring it.'),
  },
  by: {
    words: say('是本人在办吗？', 'Are they asking themselves?'),
    short: say('办理人', 'Asked by'),
    type: 'one of',
    options: { SELF: say('本人', 'Themselves'), FAMILY: say('家人或监护人代办', 'Family or guardian') },
    optional: true,
    why: say('不选就是本人。未满18岁的由监护人办。', 'Themselves, unless you say otherwise. Under 18 a guardian asks.'),
  },
  proxy: {
    words: say('谁替他办？', 'Who asks for them?'),
    short: say('代办的家人', 'Family or guardian'),
    type: 'person',
    when: 'answers.by == "FAMILY"',
    why: say('有事要联系时找他。', 'The office turns to them with its questions.'),
  },
}

/**
 * Adapts a death certificate application so that an infant without an identity number can be identified by name and birth date. All other
 * services after a death need the number.
 * @param items the items that the form applies for; a life event has several
 */
export function withInfantFields(questions: Form, items: readonly Item[]): Form {
  const { deceased } = questions
  const certifies = items.find(({ result }) => result?.key === 'death-certificate')
  if (deceased === undefined || certifies === undefined) return questions
  const infantFields: Form = {
    infant: {
      words: say('去世的是还没上户口的孩子吗？', 'Is it a child who was not in the household register yet?'),
      short: say('没上户口的孩子', 'Child without a number'),
      type: 'yes/no',
      optional: true,
      why: say('是的话不用填身份证号。不选就是有身份证号。', 'Then no identity number is asked for. No, unless you say otherwise.'),
      ...(deceased.when !== undefined && {
        when: `"${certifies.code}" in answers.parts`,
        must: {
          hold: '!answers.infant || size(answers.parts) == 1',
          says: say(
            '没上户口的孩子只办死亡证明，请返回“要办哪几项”，只选这一项',
            'Such a child needs the certificate alone: go back to the items and choose only that',
          ),
        },
      }),
    },
    // Unlike `!answers.infant`, the ternary is true when the field is unanswered.
    deceased: { ...deceased, when: `(${deceased.when ?? 'true'}) && (answers.infant ? false : true)` },
    childName: { ...usual.childName, when: 'answers.infant' },
    childBorn: { ...usual.childBorn, when: 'answers.infant' },
  }
  return Object.fromEntries(
    Object.entries(questions).flatMap((entry) => (entry[0] === 'deceased' ? Object.entries(infantFields) : [entry])),
  )
}

interface ApplicationFormOptions {
  questions: Form
  situations: Item['situations']
  /** The documents that the applicant must provide. */
  papers: readonly RequiredDocument[]
  deliveries: Item['deliveries']
}

/**
 * Builds the application form. Omits fields that do not apply, such as scans if no documents are needed, or the delivery method if there is
 * only one.
 */
export function applicationForm({ questions, situations = {}, papers, deliveries: ways }: ApplicationFormOptions): Form {
  const originals = papers.filter(({ original }) => original)
  const names = (language: 'zh' | 'en') => {
    const named = ({ name, when = '' }: RequiredDocument) => {
      const only = situations[when]?.[language]
      return only === undefined ? name[language] : language === 'zh' ? `${name.zh}（${only}的才交）` : `${name.en} (only if: ${only})`
    }
    return papers.map(named).join(language === 'zh' ? '；' : '; ')
  }
  const fields: Record<string, Field | false> = {
    ...applicantFields,
    unproven: {
      words: say('身份核验', 'Identity'),
      type: 'one of',
      options: {
        SAID: say(
          '网上自填，还没有核验；发证、发钱前须核实',
          'Typed online and not proven; to be checked before anything is issued or paid',
        ),
      },
      brought: true,
    },
    ...questions,
    situations: Object.keys(situations).length > 0 && {
      words: say('有下面的情况吗？', 'Is any of this so?'),
      short: say('情形', 'Situation'),
      type: 'some of',
      options: situations,
      optional: true,
      why: say('情况不同，要交的材料不同。', 'The papers depend on it.'),
    },
    scans: papers.length > 0 && {
      words: say('材料的照片或扫描件', 'Photos or scans of the papers'),
      short: say('材料', 'Papers'),
      type: 'files',
      pages: true,
      optional: true,
      why: say(`要交：${names('zh')}。也可以交到窗口。`, `Needed: ${names('en')}. A counter takes them too.`),
    },
    delivery: ways.length > 1 && {
      words: say('结果怎么给您？', 'How do you want the result?'),
      short: say('送达方式', 'Delivery'),
      type: 'one of',
      options: Object.fromEntries(ways.map((method) => [method, deliveries.words[method]])),
      why: say('电子的和纸质的效力相同。', 'An electronic one is as good as paper.'),
    },
    address: ways.includes('POST') && {
      words: say('寄到哪里？', 'To which address?'),
      short: say('邮寄地址', 'Address'),
      type: 'text',
      ...(ways.length > 1 && { when: 'answers.delivery == "POST"' }),
      why: say('只用来邮寄结果。', 'Used for sending the result only.'),
    },
    originals: originals.length > 0 && {
      words: say('收下了哪些原件？', 'Which originals were left here?'),
      short: say('收取的原件', 'Originals left'),
      type: 'some of',
      options: documentOptions(originals),
      optional: true,
      atCounter: true,
      why: say('写在回执上，办完退还。', 'They stand on the receipt, and are given back.'),
    },
    mandated: {
      words: say('本人没来，凭委托代办？', 'Are they absent, and is it done by their mandate?'),
      short: say('凭委托代办', 'By mandate'),
      type: 'yes/no',
      optional: true,
      atCounter: true,
      why: say('会记进委托人能看到的代办记录。', 'It is written in the log that they can read.'),
    },
  }
  return Object.fromEntries(Object.entries(fields).flatMap(([key, field]) => (field === false ? [] : [[key, field]])))
}

/** Builds the fields for 容缺: the documents that the applicant promises to provide later, and their deadline. */
export const deferredDocumentFields = (papers: readonly RequiredDocument[]): Form => ({
  lacking: {
    words: say('哪些材料先不交，承诺按期补交？', 'Which papers do you promise to bring later?'),
    short: say('承诺补交', 'Promised papers'),
    type: 'some of',
    options: documentOptions(papers),
    optional: true,
    why: say('先受理、先审查；到期不补交，视为撤回。', 'It is accepted and examined meanwhile, and withdrawn if they do not come in time.'),
  },
  supplyBy: { words: say('补交期限', 'To be brought by'), type: 'day', brought: true },
})

export const reasonForm: Form = {
  reason: { words: say('理由，申请人会看到', 'The reason, shown to the applicant'), short: say('理由', 'Reason'), type: 'text' },
}

/** The forms, states and steps of the intake stage, before the application is examined. Source: 行政许可法 32. */
export const intake = {
  forms: {
    missing: {
      what: {
        words: say('缺什么？请一次写全', 'What is missing? All of it, once'),
        short: say('需要补正的内容', 'What is missing'),
        type: 'text',
      },
    },
    reason: reasonForm,
    elsewhere: {
      ...reasonForm,
      where: { words: say('该去哪里办？', 'Where should they go?'), short: say('办理途径', 'Where to go'), type: 'text' },
    },
  } satisfies Record<string, Form>,
  states: {
    CORRECTING: {
      words: say('待补正', 'Something is missing'),
      paper: say('补正告知书', 'Notice of what is missing'),
      stops: say('等申请人补正材料', 'waits for what is missing'),
      within: 'SVC-COUNTER.correct',
      otherwise: 'lapse',
    },
    NOT_ACCEPTED: { words: say('不予受理', 'Not accepted'), paper: say('不予受理决定书', 'Decision not to accept'), end: 'refused' },
    STOPPED: {
      words: say('已终止办理', 'Ended by the office'),
      paper: say('终止办理告知书', 'Notice that the case has ended'),
      end: 'withdrawn',
    },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  } satisfies Record<string, State>,
  /**
   * @param undecided the states in which the case can still be withdrawn or terminated
   * @param offices the sides that handle the case
   */
  steps: (undecided: readonly string[], offices: readonly string[]): Record<string, Step> => ({
    return: {
      words: say('告知补正', 'Ask for what is missing'),
      from: 'RECEIVED',
      by: 'window',
      to: 'CORRECTING',
      form: 'missing',
      most: 1,
    },
    decline: { words: say('不予受理', 'Do not accept'), from: 'RECEIVED', by: 'window', to: 'NOT_ACCEPTED', form: 'elsewhere' },
    correct: { words: say('补正', 'Send what was missing'), from: 'CORRECTING', by: 'citizen', to: 'RECEIVED', form: 'apply' },
    lapse: { words: say('逾期未补正，视为撤回', 'Withdrawn by silence'), from: 'CORRECTING', by: 'machine', to: 'WITHDRAWN' },
    withdraw: { words: say('撤回申请', 'Withdraw'), from: undecided, by: 'citizen', to: 'WITHDRAWN', anytime: true },
    stop: { words: say('终止办理', 'End the case'), from: undecided, by: offices, to: 'STOPPED', form: 'reason', anytime: true },
    recuse: {
      words: say('回避：本人、亲属或同名', 'Stand aside: myself, my family or a namesake'),
      from: undecided,
      by: offices,
      to: 'same',
      anytime: true,
      recuses: true,
    },
  }),
}
