/** Finds the documents that a file's facts require but its archive lacks. Source: CADRE-FILE-10. */
import { type getArchive, paperClasses } from '#contract/intranet/dossier'
import type { ReturnsOf } from '#contract/operation'
import type { FactKind } from '#contract/intranet/personnel'
import type { Fact } from '../file.ts'
import { factTextGetter } from '../form/fromFacts.ts'
import type { Paper } from './papers.ts'
import { isLevelOnly } from '../factDates.ts'

type Missing = ReturnsOf<typeof getArchive>['missing'][number]

/** The class and title of the document that proves each kind of fact. */
const requiredDocuments: Partial<Record<FactKind, [Paper['class'], (answer: (key: string) => string) => string]>> = {
  EDUCATION: ['C4_1', (answer) => `学历证明（${answer('school')}）`],
  OFFICE: ['C9_2', (answer) => `干部任免审批表（${answer('title')}）`],
  GRADE: ['C9_2', (answer) => `职级任免审批表（${answer('grade')}）`],
  REGISTRATION: ['C9_2', () => '公务员登记表'],
  ASSESSMENT: ['C3', (answer) => `${answer('year')}年${answer('of')}登记表`],
  REWARD: ['C7', (answer) => `奖励审批表（${answer('name')}）`],
  SANCTION: ['C8', (answer) => `处分决定（${answer('sanction')}）`],
  TRAVEL: ['C9_3', (answer) => `出国（境）审批表（${answer('to')}）`],
}

export function listMissingPapers(facts: readonly Fact[], papers: readonly Paper[], today: string): Missing[] {
  const joinedOn = facts.findLast(({ kind }) => kind === 'PARTICULARS')?.answers['joinedOn']
  const alwaysRequired: Missing[] = [
    { class: 'C1', title: '干部履历表', factId: null, on: today },
    ...(typeof joinedOn === 'string' ? [{ class: 'C6', title: '入党志愿书', factId: null, on: joinedOn } as const] : []),
  ]
  const requiredByFacts = facts.flatMap((fact): Missing[] => {
    const [paperClass, titleOf] = requiredDocuments[fact.kind] ?? []
    // A diploma is dated at the end of the studies. Non-leading offices need no appointment form.
    const on = fact.kind === 'EDUCATION' ? (fact.until ?? fact.from) : fact.from
    if (paperClass === undefined || titleOf === undefined || on > today || fact.answers['level'] === 'STAFF' || isLevelOnly(fact)) return []
    return [{ class: paperClass, title: titleOf(factTextGetter(fact)).slice(0, 100), factId: fact.id, on }]
  })
  return [...alwaysRequired, ...requiredByFacts]
    .filter((wanted) => !papers.some((paper) => paper.class === wanted.class && (wanted.factId === null || paper.factId === wanted.factId)))
    .toSorted((a, b) => paperClasses.indexOf(a.class) - paperClasses.indexOf(b.class))
}
