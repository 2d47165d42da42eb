/** Finds the documents that a file's facts require but its archive lacks. Source: CADRE-FILE-10. */
import { type getArchive, paperClasses } from '#contract/intranet/dossier'
import type { ReturnsOf } from '#contract/operation'
import type { FactKind } from '#contract/intranet/personnel'
import type { Fact } from '../file.ts'
import { saidIn } from '../form/fromFacts.ts'
import type { Paper } from './papers.ts'

type Missing = ReturnsOf<typeof getArchive>['missing'][number]

/** The class and title of the document that proves each kind of fact. */
const proofs: Partial<Record<FactKind, [Paper['class'], (said: (key: string) => string) => string]>> = {
  EDUCATION: ['C4_1', (said) => `学历证明（${said('school')}）`],
  OFFICE: ['C9_2', (said) => `干部任免审批表（${said('title')}）`],
  GRADE: ['C9_2', (said) => `职级任免审批表（${said('grade')}）`],
  REGISTRATION: ['C9_2', () => '公务员登记表'],
  ASSESSMENT: ['C3', (said) => `${said('year')}年${said('of')}登记表`],
  REWARD: ['C7', (said) => `奖励审批表（${said('name')}）`],
  SANCTION: ['C8', (said) => `处分决定（${said('sanction')}）`],
  TRAVEL: ['C9_3', (said) => `出国（境）审批表（${said('to')}）`],
}

export function missingPapers(facts: readonly Fact[], papers: readonly Paper[], today: string): Missing[] {
  const joinedOn = facts.findLast(({ kind }) => kind === 'PARTICULARS')?.answers['joinedOn']
  const ofEverybody: Missing[] = [
    { class: 'C1', title: '干部履历表', factId: null, on: today },
    ...(typeof joinedOn === 'string' ? [{ class: 'C6', title: '入党志愿书', factId: null, on: joinedOn } as const] : []),
  ]
  const ofFacts = facts.flatMap((fact): Missing[] => {
    const [of, titleOf] = proofs[fact.kind] ?? []
    // A diploma is dated at the end of the studies. Non-leading offices need no appointment form.
    const on = fact.kind === 'EDUCATION' ? (fact.until ?? fact.from) : fact.from
    if (of === undefined || titleOf === undefined || on > today || fact.answers['level'] === 'STAFF') return []
    return [{ class: of, title: titleOf(saidIn(fact)).slice(0, 100), factId: fact.id, on }]
  })
  return [...ofEverybody, ...ofFacts]
    .filter((wanted) => !papers.some((paper) => paper.class === wanted.class && (wanted.factId === null || paper.factId === wanted.factId)))
    .toSorted((a, b) => paperClasses.indexOf(a.class) - paperClasses.indexOf(b.class))
}
