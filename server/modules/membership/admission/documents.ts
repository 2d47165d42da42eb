/**
 * Generates the PDFs of an admission from its steps: one document, or the full file in archive order with a cover. The text is Chinese
 * only.
 */
import type { EntryRow, CaseDetail } from '#modules/core/cases'
import { findNode, findNodes } from '#modules/directory/organisations'
import { body, type Cell, centred, fileName, fonts, note, PdfDocument, small } from '#modules/portal/papers'
import { rosterOf } from '#modules/directory/members'
import { type Context, DomainError } from '#platform'
import type { Answers } from '#procedures'
import { adultFrom, dated, dayOf, meetingAfterNotice, probationEnds } from '#rules'
import { above, approves } from './booklets.ts'
import { answersAfter, asCorrected, isCorrection } from './stepDates.ts'
import { candidateOf, findOnFile, type OnFile, wayOf } from './rows.ts'
import { calledAt } from './votes.ts'
import { defined, namesIn, type Paper, papersOf, probationOf, said, stagesOf, sumsOf, toUse } from './progress.ts'

interface File {
  whole: CaseDetail
  /** Case entries with date corrections applied. */
  rows: readonly EntryRow[]
  name: string
  /** The name, plus the end of the case number if another candidate has the same name. */
  called: string
  branch: string
  committee: string
  person: Partial<OnFile>
  voters: number
}

/** The answers and the acting organisations as of one case entry. */
interface Then {
  name: string
  branch: string
  committee: string
  county: string
  answers: Answers
  text: (key: string) => string
  day: (key: string) => string
}

const choice = (form: string, key: string, answer: unknown): string =>
  [answer]
    .flat()
    .map((one) => defined.forms[form]?.[key]?.options?.[String(one)]?.zh ?? '')
    .join('、')

const oath =
  '我志愿加入中国共产党，拥护党的纲领，遵守党的章程，履行党员义务，执行党的决定，严守党的纪律，保守党的秘密，对党忠诚，积极工作，为共产主义奋斗终身，随时准备为党和人民牺牲一切，永不叛党。'

interface Form {
  /** The steps whose entries the form prints. Each entry gets its own rows. */
  steps: readonly string[]
  rows: (then: Then, step: string) => readonly (readonly [string, string])[]
  signed: readonly string[]
}

const byBranch = ['支部书记签名', '日期']
const byCommittee = ['党委（盖章）', '日期']

const resolution = (steps: readonly string[], on: string): Form => ({
  steps,
  rows: ({ text, day, branch }) => [
    ['会议', `${day(on)}，${branch}`],
    ['决议', `${text('resolved')}。`],
    ['表决情况', text('counted')],
  ],
  signed: byBranch,
})

const examinations = (step: string, on: string, helpers: readonly string[]): Form => ({
  steps: [step],
  rows: ({ text, day, answers }) => [[day(on), `${text('findings')}\n考察人：${namesIn(answers, ...helpers)}`]],
  signed: ['考察人签名', '支部书记签名'],
})

/** Templates of the documents that the platform generates. */
const forms: Partial<Record<Paper, Form>> = {
  talk: {
    steps: ['talk', 'correct'],
    rows: ({ text, day }) => [
      ['申请日期', day('appliedOn')],
      ['谈话日期', day('talkedOn')],
      ['谈话人', text('talker')],
      ['谈话要点', text('gist')],
    ],
    signed: ['谈话人签名', '申请人签名'],
  },
  recommendation: {
    steps: ['choose'],
    rows: ({ name, branch, text, day, answers }) => [
      ['推荐方式', choice('choice', 'recommendedBy', answers['recommendedBy'])],
      ['支部意见', `经${branch}${day('activistOn')}研究，确定${name}为入党积极分子。${text('opinion')}`],
    ],
    signed: byBranch,
  },
  filing: {
    steps: ['file'],
    rows: ({ committee, text, day }) => [
      ['确定日期', day('activistOn')],
      ['党委意见', `${committee}${day('filedOn')}同意备案。${text('opinion')}`],
    ],
    signed: byCommittee,
  },
  examination: examinations('examine', 'examinedOn', ['mentor', 'secondMentor']),
  target: {
    steps: ['confirm'],
    rows: ({ name, branch, committee, text, day }) => [
      ['积极分子', `${day('activistOn')}起`],
      ['听取意见', text('heard')],
      ['支部意见', `经${branch}${day('proposedOn')}讨论，同意将${name}列为发展对象。`],
      ['党委意见', `${committee}${day('targetOn')}同意备案。${text('opinion')}`],
    ],
    signed: ['支部书记签名', '党委（盖章）'],
  },
  review: resolution(['review'], 'reviewedOn'),
  preview: {
    steps: ['preview'],
    rows: ({ name, committee, text, day, answers }) => [
      ['入党介绍人', namesIn(answers, 'introducer', 'secondIntroducer')],
      ['政治审查', `${day('vettedOn')}由${text('vettedBy')}完成`],
      ['集中培训', `${day('trainedOn')}结业，${Number(answers['days'])}天，${Number(answers['hours'])}学时`],
      [
        '预审意见',
        `经${committee}${day('previewedOn')}预审，${name}合格，发给《入党志愿书》，编号${text('bookNumber')}。${text('opinion')}`,
      ],
    ],
    signed: byCommittee,
  },
  admission: resolution(['admit'], 'admittedOn'),
  interview: {
    steps: ['interview'],
    rows: ({ text, day }) => [
      ['谈话日期', day('interviewedOn')],
      ['谈话人', text('interviewer')],
      ['情况和意见', text('impression')],
    ],
    signed: ['谈话人签名', '日期'],
  },
  approval: {
    steps: ['approve'],
    rows: ({ name, committee, county, text, day }) => [
      ['志愿书编号', text('bookNumber')],
      [
        '审批意见',
        `经${committee}${day('approvedOn')}讨论，批准${name}为中共预备党员。预备期自${day('admittedOn')}起，至${dated(probationEnds(text('admittedOn'), county).day).zh}止。`,
      ],
      ['特殊情况', text('delay')],
    ],
    signed: ['党委书记签名', '党委（盖章）'],
  },
  oath: {
    steps: ['swear'],
    rows: ({ text, day }) => [
      ['宣誓日期', day('swornOn')],
      ['领誓人', text('leader')],
      ['誓词', oath],
    ],
    signed: ['宣誓人签名', '领誓人签名'],
  },
  observation: examinations('observe', 'observedOn', ['introducer', 'secondIntroducer']),
  decision: resolution(['decide', 'cancel'], 'decidedOn'),
  settlement: {
    steps: ['extend', 'makeFull', 'disqualify'],
    rows(then, step) {
      const { name, committee, text, day } = then
      const until = dated(probationOf(then).day).zh
      const what =
        step === 'makeFull'
          ? `${name}转为中共正式党员，党龄自${until}算起`
          : step === 'extend'
            ? `延长${name}的预备期，至${until}止`
            : `取消${name}的预备党员资格`
      return [['审批意见', `经${committee}${day('settledOn')}讨论，批准${what}。${text('opinion')}`]]
    },
    signed: ['党委书记签名', '党委（盖章）'],
  },
}

/** These documents print every entry. The others print only the last entry, which supersedes earlier ones. */
const repeated: readonly Paper[] = ['examination', 'observation', 'decision', 'settlement']

function thenOf(file: File, entry: EntryRow, places: ReadonlyMap<string, string>): Then {
  const [{ rows }, { county }] = [file, file.whole]
  const before = rows.slice(0, rows.indexOf(entry) + 1)
  const answers = answersAfter(before)
  // A step taken before a transfer shows the organisations of that time.
  const left = rows.slice(before.length).find(({ step }) => step === 'arrive')
  return {
    name: file.name,
    branch: said(left?.answers ?? {}, 'formerBranch') || file.branch,
    committee: places.get(entry.nodeId ?? '') ?? file.committee,
    county,
    answers,
    text: (key) => said(answers, key).trim(),
    day: (key) => (said(answers, key) === '' ? '' : dated(said(answers, key)).zh),
  }
}

function writeParticulars(sheet: PdfDocument, { name, branch, person }: File): void {
  const { gender, bornOn, ethnicity, education, work = '' } = person
  const row = (...texts: string[]): Cell[] => texts.map((text, n) => centred(text, n % 2 === 0))
  sheet.table(
    [84, 140, 84, 140],
    [
      row('姓名', name, '性别', gender === '1' ? '男' : gender === '2' ? '女' : ''),
      row('出生日期', bornOn === undefined ? '' : dated(bornOn).zh, '民族', choice('application', 'ethnicity', ethnicity)),
      row('学历', choice('application', 'education', education), '职业', work),
      row('党支部', branch),
    ],
    { height: 30 },
  )
}

function writeForm(sheet: PdfDocument, file: File, paper: Paper, title: string, places: ReadonlyMap<string, string>): void {
  const { steps = [], rows, signed = [] } = forms[paper] ?? {}
  const entries = file.rows.filter(({ step }) => steps.includes(step)).slice(repeated.includes(paper) ? 0 : -1)
  sheet.mark(paper, title)
  sheet.title(title)
  writeParticulars(sheet, file)
  const told = entries.flatMap((entry) => rows?.(thenOf(file, entry, places), entry.step) ?? []).filter(([, text]) => text !== '')
  sheet.table(
    [84, 364],
    told.map(([what, text]) => [centred(what.replace(/年(?=\d+月)/, '年\n'), true), { text }]),
    { height: 44 },
  )
  sheet.gap(6)
  const written = entries.at(-1)
  if (written !== undefined)
    sheet.paragraph(`${dated(written.on).zh}${written.byName === null ? '按会议记录' : `由${written.byName}`}登记。`, note, 0)
  sheet.signatures(signed)
}

function writeNotice(sheet: PdfDocument, { whole, called, branch, committee, person }: File): void {
  const { state, answers, county } = wayOf(whole)
  const day = (key: string) => dated(said(answers, key)).zh
  const isAdmission = state === 'FILLED'
  sheet.title(isAdmission ? '接收预备党员公示' : '预备党员转正公示')
  const who = [called, person.gender === '1' ? '男' : '女', choice('application', 'ethnicity', person.ethnicity)].join('，')
  sheet.paragraph(
    isAdmission
      ? `${who}，${day('activistOn')}确定为入党积极分子，${day('targetOn')}列为发展对象，入党介绍人${namesIn(answers, 'introducer', 'secondIntroducer')}。经${committee}预审合格，拟提交支部大会讨论接收为预备党员，现予公示。`
      : `${who}，${day('admittedOn')}被接收为预备党员，预备期至${dated(probationOf({ answers, county }).day).zh}。拟提交支部大会讨论转正，现予公示。`,
  )
  const { until } = meetingAfterNotice(said(answers, 'postedOn'), county)
  sheet.paragraph(`公示时间：${day('postedOn')}至${dated(until).zh}。如有意见，请向${branch}或${committee}反映。`)
  sheet.closing(branch, day('postedOn'))
}

/** Writes one ballot per voter, to be cut apart. Ballots have no serial number and no voter name. */
function writeBallots(sheet: PdfDocument, { whole, called, branch, voters }: File): void {
  const what = wayOf(whole).state === 'FILLED' ? '接收预备党员' : '预备党员转正'
  for (let n = 0; n < Math.max(1, voters); n += 1) {
    sheet.keep(150)
    sheet.centred(`${branch}${what}票决单`, small, true)
    const head = ['姓名', '赞成', '不赞成', '弃权'].map((text) => centred(text, true))
    sheet.table([2, 1, 1, 1], [[called, '', '', ''].map((text) => centred(text))], { head, height: 30 })
    sheet.paragraph('请在一栏里画“○”，不写自己的姓名。多画的无效。', note, 0)
    sheet.gap(44)
  }
}

function writeCover(sheet: PdfDocument, file: File, today: string, pages: ReadonlyMap<string, number>): void {
  const way = wayOf(file.whole)
  sheet.title('发展党员材料目录')
  sheet.paragraph(`${file.name}　${file.branch}　${defined.states[way.state]?.words.zh}`, note, 0)
  const book = `原件另附，编号${said(way.answers, 'bookNumber')}`
  const rows = papersOf(way, today).flatMap(({ paper, words, stands }, n) => {
    const there = pages.has(paper) ? `第${pages.get(paper)}页` : paper === 'book' ? book : '原件另附'
    const where = stands === 'THERE' ? there : stands === 'ON_PAPER' ? '原件另附' : '缺'
    return stands === 'NEXT' ? [] : [[centred(String(n + 1)), { text: words.zh }, centred(where)]]
  })
  sheet.table([40, 228, 180], rows, { head: ['序号', '材料', '位置'].map((text) => centred(text, true)) })
}

function writeCourse(sheet: PdfDocument, { whole, person }: File, today: string): void {
  const way = wayOf(whole)
  sheet.title('发展党员全程纪实')
  const named: Readonly<Record<number, string>> = {
    5: namesIn(way.answers, 'mentor', 'secondMentor'),
    9: namesIn(way.answers, 'introducer', 'secondIntroducer'),
    19: said(way.answers, 'group'),
  }
  const done = stagesOf(way, today).flatMap(({ steps }) => steps.filter(({ stands }) => stands === 'DONE'))
  sheet.table(
    [40, 258, 150],
    done.map(({ number, words, on }) => [
      centred(String(number)),
      { text: [words.zh, named[number]].filter(Boolean).join('：') },
      centred(on === null ? '—' : dated(on).zh),
    ]),
    { head: ['步骤', '事项', '日期'].map((text) => centred(text, true)) },
  )
  const aside = whole.rows.filter(({ answers }) => (answers['reason'] ?? answers['formerBranch'] ?? answers['why']) !== undefined)
  for (const { step, on, answers, byName } of aside) {
    const day = (key: string) => dated(said(answers, key)).zh
    const why = said(answers, 'reason') || said(answers, 'formerBranch') || choice('leaving', 'why', answers['why'])
    const what = isCorrection(step)
      ? `${byName}更正“${choice('correction', 'which', answers['which'])}”，由${day('was')}改为${day('day')}`
      : defined.steps[step]?.words.zh
    sheet.paragraph(`${dated(said(answers, 'returnedOn') || said(answers, 'leftOn') || on).zh}${what}：${why}`, note, 0)
  }
  if (said(way.answers, 'formerUntil') !== '') sheet.paragraph(`曾有党籍，至${dated(said(way.answers, 'formerUntil')).zh}。`, note, 0)
  sheet.heading('时间核对', body)
  const adult = person.bornOn === undefined ? [] : [adultFrom(person.bornOn, { on: whole.openedOn, at: whole.county }).sentence]
  for (const { zh } of [...adult, ...sumsOf(way)]) sheet.paragraph(zh, note, 0)
}

/**
 * Loads the data for an admission PDF.
 * @param wanted the document to print, or undefined for the full file
 * @returns a function that renders the PDF
 * @throws DomainError NOT_FOUND
 */
export async function fileOf(ctx: Context, whole: CaseDetail, wanted: string | undefined) {
  const [way, today, { memberId, name: applied }] = [wayOf(whole), dayOf(ctx.now), candidateOf(whole)]
  const printed = papersOf(way, today).filter((paper) => paper.printed)
  const one = [...printed, ...toUse(way)].find(({ paper }) => paper === wanted)
  const branch = await findNode(ctx, whole.organisationId ?? '')
  if (branch === undefined || (wanted !== undefined && one === undefined)) throw new DomainError('NOT_FOUND')
  const person = (await findOnFile(ctx, memberId)) ?? { name: applied }
  const file: File = {
    whole,
    rows: asCorrected(whole.rows),
    person,
    name: person.name,
    called: await calledAt(ctx, whole),
    branch: branch.name,
    committee: (await above(ctx, branch)).find(approves)?.name ?? '',
    voters: wanted === 'ballots' ? (await rosterOf(ctx, branch)).filter(({ hasVote }) => hasVote).length : 0,
  }
  const acted = await findNodes(ctx, [...new Set(whole.rows.flatMap(({ side, nodeId }) => (side === 'committee' && nodeId) || []))])
  const places = new Map(acted.map(({ id, name }) => [id, name]))
  ctx.audit({ operation: 'admission.getAdmissionFile', county: whole.county, subjectId: memberId, rows: 1 })
  const title = one?.words.zh ?? '发展党员材料'
  return async () => {
    const sheet = new PdfDocument(await fonts(), { title, foot: `${file.name}　发展党员材料　${whole.number}`, at: ctx.now })
    const pages = new Map<string, number>()
    if (wanted === 'notice') writeNotice(sheet, file)
    else if (wanted === 'ballots') writeBallots(sheet, file)
    else if (wanted === undefined) {
      sheet.newPage()
      writeCourse(sheet, file, today)
    }
    for (const { paper, words } of printed.filter((each) => wanted === undefined || each === one)) {
      if (wanted === undefined) sheet.newPage()
      pages.set(paper, sheet.pages - 1)
      writeForm(sheet, file, paper, words.zh, places)
    }
    if (wanted === undefined) sheet.onPage(0, () => writeCover(sheet, file, today, pages))
    return { content: await sheet.finish(wanted === undefined ? 1 : sheet.pages), name: fileName([file.name, title], 'pdf') }
  }
}
