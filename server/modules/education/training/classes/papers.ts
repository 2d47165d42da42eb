/** The PDFs of a class: roster, sign-in sheet, name cards, timetable and exam paper. */
import { admittedStates, classPapers, type Learner } from '#contract/education/classes'
import { type Lesson, lessonModes } from '#contract/education/timetable'
import { optionLetters, type QuestionContent, questionTypes } from '#contract/party-life/quiz'
import { drawPaper, getRevisions } from '#modules/party-life/questionbank'
import { centred, fileName, fonts, formatDay, note, PdfDocument, small } from '#modules/portal/papers'
import { type Context, domainError } from '#platform'
import { findExam } from '../exams/settings.ts'
import { formatLessonTime, listLessons } from '../lessons/read.ts'
import { listLearners, type OwnClass } from './read.ts'

type Kind = (typeof classPapers)[number]
type Writer = (pdf: PdfDocument) => void

/** One page each. A class for thousands is held online. */
const maxNameCards = 500
const head = (...names: string[]) => ({ head: names.map((name) => centred(name, true)) })

function writeHeading(pdf: PdfDocument, own: OwnClass, kind: Kind): void {
  pdf.title(own.title, classPapers.words[kind].zh)
  pdf.centred(`${[...new Set([own.firstDay, own.lastDay])].map((day) => formatDay(day)).join('至')}　${own.roomName}`, note)
  pdf.gap(10)
}

function writeLearners(pdf: PdfDocument, learners: readonly Learner[], extra: readonly string[]): void {
  const rows = learners.map(({ name, organisationName }, n) => [
    centred(`${n + 1}`),
    centred(name),
    { text: organisationName },
    ...extra.map(() => centred('')),
  ])
  pdf.table([42, 80, 150, ...extra.map(() => 176 / extra.length)], rows, { ...head('序号', '姓名', '所在党组织', ...extra), height: 30 })
}

function writeTimetable(pdf: PdfDocument, lessons: readonly Lesson[]): void {
  const rows = lessons.map((lesson) => [
    { text: formatLessonTime(lesson).zh },
    { text: lesson.title },
    centred(lesson.teacherName),
    centred(lesson.roomName || lessonModes.words[lesson.mode].zh),
  ])
  pdf.table([120, 168, 70, 90], rows, head('时间', '课程', '授课人', '地点'))
}

function formatKey({ type, key }: QuestionContent): string {
  if (type === 'TRUE_FALSE') return key[0] === 'A' ? '对' : '错'
  return key.join(type === 'MULTIPLE' ? '' : '；').replaceAll('|', '或') || '（略）'
}

/** Draws one paper. Its key starts on a new sheet, so that it can be left out when copying. */
async function prepareExam(ctx: Context, own: OwnClass): Promise<Writer> {
  const exam = await findExam(ctx, own.id)
  if (exam === undefined) throw domainError('WRONG_STATE', '本班尚未设置考试。', 'This class has no exam yet.')
  const paper = await drawPaper(ctx, own.node.id, exam.sections)
  const contentOf = await getRevisions(ctx, paper)
  const questions = paper.map((ref) => ({ ...contentOf(ref), marks: ref.marks }))
  return (pdf) => {
    pdf.title(own.title, exam.title)
    pdf.centred(`时间${exam.minutes}分钟　满分${questions.reduce((sum, { marks }) => sum + marks, 0)}分`, note)
    pdf.signatures(['姓名', '所在党组织'])
    for (const [n, { type, stem, options, marks }] of questions.entries()) {
      const previous = questions[n - 1]
      if (previous?.type !== type || previous.marks !== marks) pdf.heading(`${questionTypes.words[type].zh}（每题${marks}分）`, small)
      pdf.keep(note.lead * (options.length + 2))
      pdf.paragraph(`${n + 1}. ${stem}${type === 'TRUE_FALSE' ? '（　）' : ''}`, note, 0)
      for (const [index, option] of options.entries()) pdf.paragraph(`${optionLetters[index]}. ${option}`, note)
      pdf.gap(type === 'ESSAY' ? 130 : 6)
    }
    if (pdf.pages % 2 === 1) pdf.newPage()
    pdf.newPage()
    pdf.title(`${exam.title}参考答案`)
    for (const [n, question] of questions.entries()) pdf.paragraph(`${n + 1}. ${formatKey(question)}`, note, 0)
  }
}

async function prepareWriter(ctx: Context, own: OwnClass, kind: Kind): Promise<Writer> {
  if (kind === 'EXAM_PAPER') return prepareExam(ctx, own)
  const learners = (await listLearners(ctx, own.id)).filter(({ state }) => admittedStates.includes(state))
  const lessons = await listLessons(ctx, own.id)
  if (kind === 'NAME_CARDS' && (learners.length === 0 || learners.length > maxNameCards))
    throw domainError('WRONG_STATE', `已录取1至${maxNameCards}人的班次才能打印桌牌。`, `Name cards need 1 to ${maxNameCards} learners.`)
  return (pdf) => {
    if (kind !== 'NAME_CARDS') writeHeading(pdf, own, kind)
    if (kind === 'TIMETABLE') writeTimetable(pdf, lessons)
    else if (kind === 'ROSTER') writeLearners(pdf, learners, ['备注'])
    else if (kind === 'SIGN_IN_SHEET') {
      pdf.paragraph('日期：　　　月　　　日', note, 0)
      writeLearners(pdf, learners, ['上午签名', '下午签名'])
    } else
      for (const [n, { name }] of learners.entries()) {
        if (n > 0) pdf.newPage()
        pdf.tentCard(name)
      }
  }
}

/** Reads what a PDF needs. @returns a function that renders it outside the transaction */
export async function prepareClassPaper(
  ctx: Context,
  own: OwnClass,
  kind: Kind,
): Promise<() => Promise<{ content: Buffer; name: string }>> {
  const write = await prepareWriter(ctx, own, kind)
  ctx.audit({ operation: 'training.getClassPaper', county: own.node.county, subjectId: own.id, rows: 1 })
  const title = `${own.title}${classPapers.words[kind].zh}`
  return async () => {
    const pdf = new PdfDocument(await fonts(), { title, foot: own.title, at: ctx.now })
    write(pdf)
    return { content: await pdf.finish(kind === 'NAME_CARDS' ? pdf.pages : 0), name: fileName([title], 'pdf') }
  }
}
