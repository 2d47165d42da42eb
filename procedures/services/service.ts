/** The procedure of a service item: a shared lifecycle with the item's own form, offices and time limits. Source: 行政许可法 32–45. */
import { type Form, type Procedure, say, type State, type Step } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { applicationForm, formatLegalBasis, withInfantFields, deferredDocumentFields, intake } from './application.ts'
import { type Item, procedureCodeOf, specialLinks } from './item.ts'
import { buildTypoCorrectionForm, buildTypoCorrectionStep } from './typoCorrection.ts'

/** The forms, states and steps that one feature of an item adds to its procedure. */
interface ProcedureFragment {
  forms?: Record<string, Form>
  states?: Record<string, State>
  steps?: Record<string, Step>
}

const amount: Form = {
  amount: {
    words: say('发多少元？', 'How many yuan?'),
    short: say('金额', 'Amount'),
    type: 'money',
    must: { hold: 'answers.amount > 0', says: say('金额应当大于0', 'The amount must be above 0') },
  },
}
/** Source: 土地权属争议调查处理办法 31. */
const ruling: Form = {
  established: { words: say('查明了哪些事实？', 'Which facts are established?'), short: say('查明事实', 'Findings of fact'), type: 'text' },
  ordered: {
    words: say('怎么裁决？请写明权属、各方义务和履行期限', 'What is the ruling? State ownership, obligations and deadlines'),
    short: say('裁决内容', 'Ruling'),
    type: 'text',
  },
}
const view = { words: say('意见', 'Opinion'), type: 'text', optional: true } as const
const examination: Form = {
  fits: {
    words: say('核实过申请人，也符合条件吗？', 'Is the applicant verified and eligible?'),
    short: say('身份属实且符合条件', 'Verified and eligible'),
    type: 'yes/no',
  },
  view,
}
const despite: Form = {
  difference: {
    words: say('核对预警后仍可批准的理由', 'Reason for approval despite warnings'),
    short: say('仍予批准的理由', 'Override reason'),
    type: 'text',
  },
  despite: { words: say('已核对的办件和条件', 'Cases and conditions checked'), type: 'text', brought: true },
}
const justifyApproval = { words: say('说明批准理由', 'Justify approval'), to: 'same', form: 'despite', most: 3, anytime: true } as const
const refusedState: State = { words: say('不予批准', 'Refused'), paper: say('不予批准决定书', 'Decision of refusal'), end: 'refused' }

/** The certificates that give one person a status or qualification, and so end at their death. Source: 行政许可法 70. */
const personalCertificates = new Set([
  'border-area-pass',
  'employment-card',
  'legal-worker-licence',
  'residence-permit',
  'taxi-certificate',
  'teacher-certificate',
  'traditional-doctor-certificate',
  'village-doctor-certificate',
])

/** Returns the document or certificate to issue on approval. */
const resultDocument = ({ result }: Item): Pick<State, 'paper' | 'certificate'> =>
  result === undefined
    ? { paper: say('准予决定书', 'Approval decision') }
    : {
        paper: result.name,
        certificate: {
          ...(result.validMonths !== undefined && { validMonths: result.validMonths }),
          ...(personalCertificates.has(result.key) && { personal: true }),
        },
      }

function buildItemForm(item: Item): Form {
  const { questions = {}, situations, promised, byPromise } = item
  const papers = item.papers.filter(({ heldBy }) => heldBy === undefined)
  const later = promised === undefined ? [] : papers.filter((paper) => paper.later)
  return {
    ...applicationForm({
      questions: withInfantFields(questions, [item]),
      situations,
      papers,
      deliveries: promised === undefined ? [] : item.deliveries,
    }),
    ...(later.length > 0 && deferredDocumentFields(later)),
    ...(byPromise && {
      promise: {
        words: say('承诺自己符合全部条件，受理时就批准？', 'Do you declare that you meet all conditions, for approval on acceptance?'),
        short: say('告知承诺', 'Self-declaration'),
        type: 'yes/no',
        why: say(
          '承诺符合全部条件的，受理即批准；事后核查不实将予撤销。不承诺的按一般程序办理。',
          'Declare that you meet all conditions for approval on acceptance, revoked if found false. Otherwise the standard process applies.',
        ),
      },
    }),
    life: { words: say('所属“一件事”', 'Part of'), type: 'entry', brought: true },
  }
}

/** Instant item (即办件): the deciding office receives the application and decides immediately. Source: 行政许可法 34. */
const instantFragment = (item: Item): ProcedureFragment => ({
  forms: { despite },
  states: {
    RECEIVED: { words: say('待当场办理', 'Awaiting immediate processing'), within: 'SVC-COUNTER.window' },
    ISSUED: { words: say('已办结', 'Completed'), ...resultDocument(item), end: 'done' },
    REFUSED: refusedState,
  },
  steps: {
    issue: { words: say('当场办结', 'Complete now'), from: 'RECEIVED', by: 'window', to: 'ISSUED' },
    refuse: { words: say('不予批准', 'Refuse'), from: 'RECEIVED', by: 'window', to: 'REFUSED', form: 'reason' },
    distinguish: { ...justifyApproval, from: 'RECEIVED', by: 'window' },
  },
})

const acceptanceNotice = say('受理通知书', 'Notice of acceptance')

/**
 * Item with a promised limit (承诺件): the counter accepts it, the department examines it, and the department's head decides. The head must
 * not have opened or examined the case.
 */
function standardReviewFragment(item: Item, form: Form): ProcedureFragment {
  const accepted = [...('lacking' in form ? [{ when: 'size(answers.lacking) > 0', to: 'DEFICIENT' }] : []), { to: 'ACCEPTED' }]
  const notWhoDid = ['open', 'examine', ...('lacking' in form ? ['examineAhead'] : [])]
  const deliveryTargets = item.deliveries.map((method, n) => ({
    ...(n < item.deliveries.length - 1 && { when: `answers.delivery == "${method}"` }),
    to: method === 'ELECTRONIC' ? 'ISSUED' : method === 'STATION' ? 'AT_STATION' : 'GRANTED',
  }))
  const isRuling = item.type === 'RULING'
  const decided = isRuling
    ? { words: say('作出裁决', 'Issue ruling'), form: 'ruling' }
    : item.pays
      ? { form: 'amount' }
      : { bulk: true as const }
  return {
    forms: {
      examination,
      despite,
      again: { doubt: { words: say('重新审查要求', 'Points to re-examine'), type: 'text' } },
      ...(isRuling ? { ruling: { ...ruling, ...(item.pays && amount) } } : item.pays && { amount }),
    },
    states: {
      RECEIVED: { words: say('待受理', 'Received'), within: 'SVC-CASE.accept', otherwise: 'silence' },
      ACCEPTED: { words: say('已受理，审查中', 'Accepted, under review'), paper: acceptanceNotice, rest: true },
      // A case that returns to examination enters this state, so that it is not accepted a second time.
      EXAMINING: { words: say('继续审查中', 'Under further review'), rest: true },
      DECIDING: { words: say('待决定', 'Awaiting decision'), rest: true },
      REFUSED: refusedState,
    },
    steps: {
      accept: {
        words: say('受理', 'Accept'),
        from: 'RECEIVED',
        by: 'window',
        to: [...(item.byPromise ? [{ when: 'answers.promise', to: 'CHECKING' }] : []), ...accepted],
        ...(!item.byPromise && { bulk: true }),
      },
      ...(item.byPromise && {
        acceptAsUsual: {
          words: say('按一般程序受理', 'Accept under standard process'),
          from: 'RECEIVED',
          by: 'window',
          to: accepted,
          when: 'answers.promise',
          form: 'reason',
          anytime: true,
        },
      }),
      silence: {
        words: say('逾期未告知，视为受理', 'Deemed accepted'),
        from: 'RECEIVED',
        by: 'machine',
        to: accepted,
        asOf: 'RECEIVED',
      },
      join: { words: say('随“一件事”受理', 'Accepted with bundle'), from: 'RECEIVED', by: 'machine', to: 'ACCEPTED', anytime: true },
      examine: {
        words: say('审查', 'Review'),
        from: ['ACCEPTED', 'EXAMINING'],
        by: 'department',
        to: 'DECIDING',
        form: 'examination',
        judges: true,
      },
      grant: {
        words: say('批准', 'Approve'),
        from: 'DECIDING',
        by: 'head',
        to: deliveryTargets,
        when: 'answers.fits',
        notWhoDid,
        ...decided,
      },
      refuse: { words: say('不予批准', 'Refuse'), from: 'DECIDING', by: 'head', to: 'REFUSED', form: 'reason', notWhoDid },
      distinguish: { ...justifyApproval, from: 'DECIDING', by: 'head', notWhoDid },
      giveBack: {
        words: say('退回重审', 'Return for review'),
        from: 'DECIDING',
        by: 'head',
        to: 'EXAMINING',
        form: 'again',
        most: 1,
        anytime: true,
      },
      ...(item.type === 'LICENCE' && {
        extend: {
          words: say('延长办理期限', 'Extend deadline'),
          from: ['ACCEPTED', 'EXAMINING', 'DECIDING'],
          by: 'head',
          to: 'same',
          form: 'reason',
          most: 1,
          anytime: true,
          extends: 'SVC-CASE.extend',
          paper: say('延长办理期限告知书', 'Extension notice'),
        },
      }),
    },
  }
}

/** Delivery (送达). It does not count towards the time limit for the decision. Source: 行政许可法 44. */
function deliveryFragment(item: Item): ProcedureFragment {
  const has = (method: Item['deliveries'][number]) => item.deliveries.includes(method)
  const waiting = {
    ...resultDocument(item),
    stops: say('已决定，待送达', 'decided, awaiting delivery'),
    within: 'SVC-CASE.deliver',
  } as const
  const atWindow = has('WINDOW') || has('POST')
  const handing = { words: say('登记领取', 'Record collection'), to: 'DELIVERED', form: 'handed' }
  const unclaimed = { words: say('留存待取', 'Hold for collection'), to: 'KEPT', form: 'reason', anytime: true } as const
  return {
    forms: {
      ...((atWindow || has('STATION')) && {
        handed: {
          receiver: {
            words: say('谁领走的？本人领取的无需填写', 'Who collected it? Leave blank for the applicant'),
            short: say('领取人', 'Collected by'),
            type: 'text',
            optional: true,
          },
        },
      }),
      ...(has('POST') && { posted: { tracking: { words: say('快递单号', 'Tracking number'), type: 'text' } } }),
    },
    states: {
      ...(has('ELECTRONIC') && {
        ISSUED: { words: say('已办结，电子送达', 'Completed, delivered electronically'), ...resultDocument(item), end: 'done' },
      }),
      ...(atWindow && { GRANTED: { words: say('已批准，待送达', 'Approved, awaiting delivery'), ...waiting } }),
      ...(has('STATION') && {
        AT_STATION: { words: say('已批准，待到村服务站领取', 'Approved, ready at the village station'), ...waiting },
      }),
      ...((atWindow || has('STATION')) && {
        DELIVERED: { words: say('已送达', 'Delivered'), end: 'done' },
        KEPT: { words: say('已办结，结果留存待取', 'Completed, held for collection'), end: 'done' },
      }),
    },
    steps: {
      ...(atWindow && {
        hand: { ...handing, from: 'GRANTED', by: 'window' },
        keep: { ...unclaimed, from: 'GRANTED', by: 'window' },
      }),
      ...(has('POST') && {
        post: { words: say('登记邮寄', 'Record posting'), from: 'GRANTED', by: 'window', to: 'DELIVERED', form: 'posted' },
      }),
      ...(has('STATION') && {
        handAtStation: { ...handing, from: 'AT_STATION', by: 'station' },
        keepAtStation: { ...unclaimed, from: 'AT_STATION', by: 'station' },
      }),
    },
  }
}

/** Special stages (特殊环节). The applicant gets a written notice, and the clock pauses. Source: 行政许可法 45. */
const specialStageFragment = (links: NonNullable<Item['links']>): ProcedureFragment => ({
  forms: {
    link: {
      link: {
        words: say('哪个环节？', 'Which stage?'),
        short: say('特殊环节', 'Special stage'),
        type: 'one of',
        options: Object.fromEntries(links.map((link) => [link, specialLinks.words[link]])),
      },
      until: {
        words: say('到哪天？申请人可见', 'When will it end? Visible to the applicant'),
        short: say('预计结束日期', 'Expected end date'),
        type: 'day',
        lies: 'ahead',
      },
    },
    linked: { found: { words: say('结果', 'Result'), type: 'text' } },
  },
  states: {
    LINK: {
      words: say('特殊环节中', 'In special stage'),
      paper: say('特殊环节告知书', 'Special stage notice'),
      stops: say('特殊环节不计入期限', 'special stages are not counted'),
      within: 'SVC-COUNTER.link',
      until: 'until',
    },
  },
  steps: {
    link: {
      words: say('进入特殊环节', 'Start special stage'),
      from: ['ACCEPTED', 'EXAMINING'],
      by: 'department',
      to: 'LINK',
      form: 'link',
      most: links.length,
      anytime: true,
    },
    linked: { words: say('结束特殊环节', 'End special stage'), from: 'LINK', by: 'department', to: 'EXAMINING', form: 'linked' },
  },
})

/**
 * Acceptance with missing documents (容缺受理). The department can start examining, but no decision is made until the promised documents
 * arrive. Source: rule SVC-RONGQUE.
 */
const deferredDocumentsFragment: ProcedureFragment = {
  forms: {
    supplied: {
      supplied: {
        words: say('补交材料的照片或扫描件', 'Photos or scans of outstanding documents'),
        short: say('补交材料附件', 'Additional documents'),
        type: 'files',
        pages: true,
        optional: true,
        why: say('已在窗口提交的无需上传。', 'Not needed if submitted at a counter.'),
      },
    },
  },
  states: {
    DEFICIENT: {
      words: say('容缺受理，待补交', 'Accepted, documents outstanding'),
      paper: say('容缺受理通知书', 'Conditional acceptance notice'),
      until: 'supplyBy',
      otherwise: 'default',
    },
    AWAITING: {
      words: say('已初审，待补交', 'Pre-reviewed, documents outstanding'),
      stops: say('待申请人补交材料', 'awaiting outstanding documents'),
      within: 'SVC-COUNTER.supply',
      until: 'supplyBy',
      otherwise: 'default',
    },
  },
  steps: {
    supply: {
      words: say('补交材料', 'Submit documents'),
      from: ['DEFICIENT', 'AWAITING'],
      by: 'citizen',
      to: 'EXAMINING',
      form: 'supplied',
    },
    examineAhead: {
      words: say('先行审查', 'Pre-review'),
      from: 'DEFICIENT',
      by: 'department',
      to: 'AWAITING',
      form: 'examination',
      judges: true,
    },
    default: {
      words: say('逾期未补交，视为撤回', 'Deemed withdrawn (documents not received)'),
      from: ['DEFICIENT', 'AWAITING'],
      by: 'machine',
      to: 'WITHDRAWN',
    },
  },
}

/** Approval on the applicant's declaration (告知承诺), verified afterwards. Source: rule SVC-PROMISE. */
const declarationFragment = (item: Item): ProcedureFragment => ({
  states: {
    CHECKING: {
      words: say('已凭承诺批准，待核查', 'Approved on declaration, awaiting verification'),
      ...resultDocument(item),
      within: 'SVC-COUNTER.verify',
    },
    DOUBTED: { words: say('核查不符，待决定', 'Verification failed, awaiting decision'), within: 'SVC-COUNTER.decide' },
    CONFIRMED: { words: say('已办结，核查属实', 'Completed and verified'), end: 'done' },
    REVOKED: {
      words: say('承诺不实，已撤销', 'Revoked: false declaration'),
      paper: say('撤销决定书', 'Decision to revoke'),
      end: 'refused',
    },
  },
  steps: {
    check: {
      words: say('核查', 'Verify'),
      from: 'CHECKING',
      by: 'department',
      to: [{ when: 'answers.fits', to: 'CONFIRMED' }, { to: 'DOUBTED' }],
      form: 'examination',
      notWhoDid: ['open', 'accept'],
    },
    revoke: { words: say('撤销', 'Revoke'), from: 'DOUBTED', by: 'head', to: 'REVOKED', form: 'reason', notWhoDid: ['check'] },
    uphold: {
      words: say('确认整改并维持决定', 'Confirm rectification and uphold'),
      from: 'DOUBTED',
      by: 'head',
      to: 'CONFIRMED',
      form: 'reason',
      notWhoDid: ['check'],
    },
  },
})

/**
 * Ends an open case when its certificate is revoked, which cancels delivery and verification.
 * @param from the open states in which a certificate exists
 */
const revocationFragment = (from: readonly string[]): ProcedureFragment => ({
  states: { TAKEN_BACK: { words: say('证照已撤销', 'Certificate revoked'), end: 'refused' } },
  steps: { takeBack: { words: say('撤销证照', 'Revoke certificate'), from, by: 'machine', to: 'TAKEN_BACK', anytime: true } },
})

function mergeFragments(fragments: readonly ProcedureFragment[]): Required<ProcedureFragment> {
  const all = <Part>(of: (fragment: ProcedureFragment) => Record<string, Part> | undefined) =>
    Object.fromEntries(fragments.flatMap((fragment) => Object.entries(of(fragment) ?? {})))
  return { forms: all(({ forms }) => forms), states: all(({ states }) => states), steps: all(({ steps }) => steps) }
}

const undecidedStates = ['RECEIVED', 'CORRECTING', 'DEFICIENT', 'AWAITING', 'ACCEPTED', 'LINK', 'EXAMINING', 'DECIDING']

/**
 * Builds the procedure for a service item.
 * @param item must pass `lintItem`
 */
export function buildServiceProcedure(item: Item): Procedure {
  const { matter, level, promised, statutory, links = [] } = item
  const apply = buildItemForm(item)
  const isInstant = promised === undefined
  const handled = mergeFragments([
    ...(isInstant ? [instantFragment(item)] : [standardReviewFragment(item, apply), deliveryFragment(item)]),
    ...(links.length > 0 ? [specialStageFragment(links)] : []),
    ...('lacking' in apply ? [deferredDocumentsFragment] : []),
    ...(item.byPromise ? [declarationFragment(item)] : []),
    { forms: intake.forms, states: intake.states },
  ])
  const existingStates = (names: readonly string[]) => names.filter((name) => name in handled.states)
  const certified = item.result === undefined ? [] : existingStates(['GRANTED', 'AT_STATION', 'CHECKING', 'DOUBTED'])
  const { forms, states, steps } = mergeFragments([handled, ...(certified.length > 0 ? [revocationFragment(certified)] : [])])
  const offices = isInstant ? ['window'] : ['window', 'department']
  const issued =
    item.result === undefined ? [] : existingStates(['ISSUED', 'GRANTED', 'AT_STATION', 'DELIVERED', 'KEPT', 'CHECKING', 'CONFIRMED'])
  const since = isInstant ? 'RECEIVED' : existingStates(['ACCEPTED', 'DEFICIENT'])
  // Cite the service guide, because the law that establishes an item rarely states its time limits.
  const guide = say('本事项的办事指南', 'the service guide')
  return {
    code: procedureCodeOf(item.code),
    version: item.version,
    words: item.name,
    about: item.about,
    basis: 'SVC-CASE',
    trips: item.trips,
    source: formatLegalBasis(item.basis[0] ?? ''),
    sides: {
      citizen: 'applicant',
      machine: 'machine',
      window: isInstant || level === 'VILLAGE' ? { matter, level } : { matter: 'ANY', level: 'TOWNSHIP' },
      ...(!isInstant && { department: { matter, level }, head: { matter, level, head: true } }),
      ...('AT_STATION' in states && { station: { matter: 'ANY', level: 'VILLAGE', ifAny: true } }),
    },
    forms: { apply, ...forms, mending: buildTypoCorrectionForm(apply) },
    inner: ['examination', 'again', 'despite'],
    opens: { by: 'citizen', form: 'apply', state: 'RECEIVED' },
    voiding: { except: ['recuse', ...(issued.length > 0 ? ['mendIssued'] : [])], remedy: remedies.serviceStep },
    states,
    steps: {
      ...steps,
      ...intake.steps(existingStates(undecidedStates), offices),
      mend: buildTypoCorrectionStep(existingStates(undecidedStates), offices),
      ...(issued.length > 0 && { mendIssued: buildTypoCorrectionStep(issued, [isInstant ? 'window' : 'head']) }),
    },
    whole: [
      {
        words: say('承诺办结', 'Target date'),
        since,
        within: isInstant ? 'SVC-COUNTER.window' : { ...promised, source: guide },
      },
      { words: say('法定期限', 'Statutory deadline'), since, within: { ...statutory, source: guide } },
    ],
  }
}
