/** Form to add a document to the archive catalogue or correct its entry. */
import { Button, Popconfirm } from 'antd'
import { ages, type getArchive, paperClasses, putPaper, strikePaper } from '#contract/intranet/dossier'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import { partOf } from '#contract/intranet/personnel'
import type { Answers } from '#procedures'
import { usePermission } from '../../console/ui/permissions.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'
import { dotted, type Fact, FileForm, named, type OfFile, question, useFactForms } from './parts.tsx'

export type Paper = ReturnsOf<typeof getArchive>['papers'][number]
/** The initial values of the document being added or edited. */
export type Entering = Partial<Paper> & { id: string }

const optional = { optional: true } as const

/** Converts a date as documents write it (1975.3 or 1975年3月12日) to ISO format. */
const asDay = (typed: unknown) =>
  (typed as string | undefined)?.normalize('NFKC').replace(/^(\d{4})\D(\d\d?)(?:\D(\d\d?))?\D?$/, (_all, ...said: (string | undefined)[]) =>
    said
      .slice(0, 3)
      .flatMap((part) => part?.padStart(2, '0') ?? [])
      .join('-'),
  )

export function PaperForm({ file, facts, paper, onDone }: { file: OfFile; facts: readonly Fact[]; paper: Entering; onDone: () => void }) {
  const t = useT()
  const { lineOf } = useFactForms(file.organisationId)
  const decides = usePermission()('decide:personnel', file.organisationId)
  const [putting, striking] = [useAction(putPaper), useAction(strikePaper)]
  const params = { ...file, paperId: paper.id }
  const provable = facts.filter(({ kind }) => !['BASIC', 'FAMILY', 'SEALED'].includes(partOf[kind]))
  const proves = named(provable.map((fact) => [fact.id, `${dotted(fact.from)} ${lineOf(fact)}`]))
  const isAsked = provable.length > 0 && (!paper.factId || paper.factId in proves)
  const form = {
    title: question('dossier.paper.title', 'text'),
    class: question('dossier.paper.class', 'one of', { options: paperClasses.words }),
    formedOn: question('dossier.paper.formedOn', 'day'),
    pages: question('dossier.paper.pages', 'number', { between: [1, 5000] }),
    isCopy: question('dossier.paper.isCopy', 'yes/no'),
    source: question('dossier.paper.source', 'text', optional),
    ...(isAsked && { factId: question('dossier.paper.proves', 'one of', { ...optional, options: proves }) }),
    ...Object.fromEntries(ages.map((age) => [age, question(`dossier.paper.states.${age}`, 'text', optional)])),
  }

  function send({ bornOn, workingSince, joinedOn, ...said }: Answers) {
    const kept = { source: '', factId: isAsked ? null : (paper.factId ?? null), version: paper.version }
    const body = {
      ...kept,
      ...said,
      states: { bornOn: asDay(bornOn), workingSince: asDay(workingSince), joinedOn: asDay(joinedOn) },
    } as BodyIn<typeof putPaper>
    putting.run({ params, body }).then(onDone, () => {})
  }

  return (
    <FileForm
      form={form}
      before={{ isCopy: false, ...paper, ...paper.states }}
      act={t('dossier.save')}
      busy={putting.busy}
      problem={putting.problem ?? striking.problem}
      onSend={send}
      onClose={onDone}
    >
      {decides && paper.version !== undefined && (
        <div>
          <Popconfirm title={t('dossier.strikeSure')} onConfirm={() => striking.run({ params }).then(onDone, () => {})}>
            <Button size="small" danger>
              {t('dossier.strike')}
            </Button>
          </Popconfirm>
        </div>
      )}
    </FileForm>
  )
}
