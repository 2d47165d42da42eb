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
    why: say('用于调取共享材料，免于重复提交。', 'Used to retrieve documents already on file.'),
  },
  by: {
    words: say('是本人在办吗？', 'Who is submitting the application?'),
    short: say('办理人', 'Submitted by'),
    type: 'one of',
    options: { SELF: say('本人', 'Applicant'), FAMILY: say('家人或监护人代办', 'Family or guardian') },
    optional: true,
    why: say('默认为本人。未满18周岁的由监护人代办。', 'Defaults to the applicant. A guardian must apply for anyone under 18.'),
  },
  proxy: {
    words: say('谁替他办？', 'Who is applying on their behalf?'),
    short: say('代办人', 'Representative'),
    type: 'person',
    when: 'answers.by == "FAMILY"',
    why: say('用于办理期间联系。', 'Contact for this application.'),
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
      words: say('去世的是还没上户口的孩子吗？', 'Was the deceased a child without household registration?'),
      short: say('逝者为未落户儿童', 'Deceased is an unregistered child'),
      type: 'yes/no',
      optional: true,
      why: say('选择“是”无需填写身份证号，默认为“否”。', 'If yes, no ID number is needed. Defaults to no.'),
      ...(deceased.when !== undefined && {
        when: `"${certifies.code}" in answers.parts`,
        must: {
          hold: '!answers.infant || size(answers.parts) == 1',
          says: say(
            '未落户儿童仅可办理死亡证明，请返回“办理事项”仅选择该项',
            'For an unregistered child, go back and select only the death certificate',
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
      return only === undefined ? name[language] : language === 'zh' ? `${name.zh}（${only}的需提交）` : `${name.en} (only if: ${only})`
    }
    return papers.map(named).join(language === 'zh' ? '；' : '; ')
  }
  const fields: Record<string, Field | false> = {
    ...applicantFields,
    unproven: {
      words: say('身份核验', 'Identity check'),
      type: 'one of',
      options: {
        SAID: say('网上填报，尚未核验；发证或发放资金前须核实', 'Unverified; verify before issuing or paying'),
      },
      brought: true,
    },
    ...questions,
    situations: Object.keys(situations).length > 0 && {
      words: say('有下面的情况吗？', 'Do any of these apply?'),
      short: say('办理情形', 'Circumstances'),
      type: 'some of',
      options: situations,
      optional: true,
      why: say('用于确定所需材料。', 'Determines the required documents.'),
    },
    scans: papers.length > 0 && {
      words: say('材料的照片或扫描件', 'Photos or scans of documents'),
      short: say('申请材料', 'Documents'),
      type: 'files',
      pages: true,
      optional: true,
      why: say(`所需材料：${names('zh')}。也可到窗口提交。`, `Required: ${names('en')}. Also accepted at a counter.`),
    },
    delivery: ways.length > 1 && {
      words: say('结果怎么给您？', 'How do you want the result?'),
      short: say('送达方式', 'Delivery'),
      type: 'one of',
      options: Object.fromEntries(ways.map((method) => [method, deliveries.words[method]])),
      why: say('电子件与纸质件具有同等效力。', 'Electronic and paper copies are equally valid.'),
    },
    address: ways.includes('POST') && {
      words: say('寄到哪里？', 'To which address?'),
      short: say('邮寄地址', 'Address'),
      type: 'text',
      ...(ways.length > 1 && { when: 'answers.delivery == "POST"' }),
      why: say('仅用于邮寄办理结果。', 'Used for sending the result only.'),
    },
    originals: originals.length > 0 && {
      words: say('收下了哪些原件？', 'Which originals were collected?'),
      short: say('已收原件', 'Originals collected'),
      type: 'some of',
      options: documentOptions(originals),
      optional: true,
      atCounter: true,
      why: say('在回执中列明，办结后退还。', 'Listed on the receipt and returned on completion.'),
    },
    mandated: {
      words: say('本人没来，凭委托代办？', 'Are you acting under the applicant’s authorisation?'),
      short: say('委托代办', 'Under authorisation'),
      type: 'yes/no',
      optional: true,
      atCounter: true,
      why: say('将记入代办记录，委托人可查看。', 'Logged for the applicant to view.'),
    },
  }
  return Object.fromEntries(Object.entries(fields).flatMap(([key, field]) => (field === false ? [] : [[key, field]])))
}

/** Builds the fields for 容缺: the documents that the applicant promises to provide later, and their deadline. */
export const deferredDocumentFields = (papers: readonly RequiredDocument[]): Form => ({
  lacking: {
    words: say('哪些材料先不交，承诺按期补交？', 'Which documents will you submit later?'),
    short: say('承诺补交材料', 'Documents to follow'),
    type: 'some of',
    options: documentOptions(papers),
    optional: true,
    why: say('先行受理审查，逾期未补交视为撤回。', 'Processing starts now. Missing the deadline counts as withdrawal.'),
  },
  supplyBy: { words: say('补交期限', 'Submission deadline'), type: 'day', brought: true },
})

export const reasonForm: Form = {
  reason: { words: say('理由（申请人可见）', 'Reason (visible to the applicant)'), short: say('理由', 'Reason'), type: 'text' },
}

/** The forms, states and steps of the intake stage, before the application is examined. Source: 行政许可法 32. */
export const intake = {
  forms: {
    missing: {
      what: {
        words: say('缺什么？请一次性列明', 'What is missing? List everything'),
        short: say('补正内容', 'Corrections required'),
        type: 'text',
      },
    },
    reason: reasonForm,
    elsewhere: {
      ...reasonForm,
      where: { words: say('该去哪里办？', 'Where should they go?'), short: say('办理途径', 'Where to apply'), type: 'text' },
    },
  } satisfies Record<string, Form>,
  states: {
    CORRECTING: {
      words: say('待补正', 'Awaiting correction'),
      paper: say('补正告知书', 'Correction request notice'),
      stops: say('待申请人补正材料', 'awaiting the applicant’s corrections'),
      within: 'SVC-COUNTER.correct',
      otherwise: 'lapse',
    },
    NOT_ACCEPTED: { words: say('不予受理', 'Not accepted'), paper: say('不予受理决定书', 'Decision not to accept'), end: 'refused' },
    STOPPED: {
      words: say('已终止办理', 'Terminated'),
      paper: say('终止办理告知书', 'Termination notice'),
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
      words: say('告知补正', 'Request corrections'),
      from: 'RECEIVED',
      by: 'window',
      to: 'CORRECTING',
      form: 'missing',
      most: 1,
    },
    decline: { words: say('不予受理', 'Do not accept'), from: 'RECEIVED', by: 'window', to: 'NOT_ACCEPTED', form: 'elsewhere' },
    correct: { words: say('补正', 'Submit corrections'), from: 'CORRECTING', by: 'citizen', to: 'RECEIVED', form: 'apply' },
    lapse: { words: say('逾期未补正，视为撤回', 'Deemed withdrawn (not corrected)'), from: 'CORRECTING', by: 'machine', to: 'WITHDRAWN' },
    withdraw: { words: say('撤回申请', 'Withdraw'), from: undecided, by: 'citizen', to: 'WITHDRAWN', anytime: true },
    stop: { words: say('终止办理', 'Terminate'), from: undecided, by: offices, to: 'STOPPED', form: 'reason', anytime: true },
    recuse: {
      words: say('回避（本人、亲属或同名）', 'Recuse (self, relative or same name)'),
      from: undecided,
      by: offices,
      to: 'same',
      anytime: true,
      recuses: true,
    },
  }),
}
