/** Form to add a document to the archive catalogue or correct its entry. */
import { Button, Popconfirm } from 'antd'
import { ages, type getArchive, paperClasses, putPaper, strikePaper } from '#contract/intranet/dossier'
import type { ReturnsOf } from '#contract/operation'
import { partOf } from '#contract/intranet/personnel'
import type { Answers } from '#procedures'
import { usePermission } from '../../console/ui/permissions.ts'
import type { Input } from '../../shared/client.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'
import { formatDottedDate, type Fact, FileForm, toNamedOptions, type CadreFileParams, defineField, useFactForms } from './formParts.tsx'
import { useFormValues } from '../../shared/questions.ts'

export type ArchivePaper = ReturnsOf<typeof getArchive>['papers'][number]
/** The initial values of the document being added or edited. */
export type PaperDraft = Partial<ArchivePaper> & { id: string }

const optional = { optional: true } as const

/** Converts a date as documents write it (1975.3 or 1975年3月12日) to ISO format. */
const normalizeDate = (typed: unknown) =>
  (typed as string | undefined)
    ?.normalize('NFKC')
    .replace(/^(\d{4})\D(\d\d?)(?:\D(\d\d?))?\D?$/, (_all, ...groups: (string | undefined)[]) =>
      groups
        .slice(0, 3)
        .flatMap((part) => part?.padStart(2, '0') ?? [])
        .join('-'),
    )

export function PaperForm({
  file,
  facts,
  paper,
  onDone,
}: {
  file: CadreFileParams
  facts: readonly Fact[]
  paper: PaperDraft
  onDone: () => void
}) {
  const t = useT()
  const { lineOf } = useFactForms(file.organisationId)
  const canDecide = usePermission()('decide:personnel', file.organisationId)
  const [saving, deleting] = [useAction(putPaper), useAction(strikePaper)]
  const params = { ...file, paperId: paper.id }
  const provable = facts.filter(({ kind }) => !['BASIC', 'FAMILY', 'SEALED'].includes(partOf[kind]))
  const factOptions = toNamedOptions(provable.map((fact) => [fact.id, `${formatDottedDate(fact.from)} ${lineOf(fact)}`]))
  const showsFactField = provable.length > 0 && (!paper.factId || paper.factId in factOptions)
  const form = {
    title: defineField('dossier.paper.title', 'text'),
    class: defineField('dossier.paper.class', 'one of', { options: paperClasses.words }),
    formedOn: defineField('dossier.paper.formedOn', 'day'),
    pages: defineField('dossier.paper.pages', 'number', { between: [1, 5000] }),
    isCopy: defineField('dossier.paper.isCopy', 'yes/no'),
    source: defineField('dossier.paper.source', 'text', optional),
    ...(showsFactField && { factId: defineField('dossier.paper.proves', 'one of', { ...optional, options: factOptions }) }),
    ...Object.fromEntries(ages.map((age) => [age, defineField(`dossier.paper.states.${age}`, 'text', optional)])),
  }
  const { title, formedOn, pages, isCopy = false, source, factId, states } = paper
  const edit = useFormValues<Answers>({
    title,
    class: paper.class,
    formedOn,
    pages,
    isCopy,
    source,
    factId,
    ...states,
    version: paper.version,
  })

  function send({ bornOn, workingSince, joinedOn, ...values }: Answers, version: number | undefined) {
    const defaults = { source: '', factId: showsFactField ? null : (factId ?? null), version }
    const body = {
      ...defaults,
      ...values,
      states: { bornOn: normalizeDate(bornOn), workingSince: normalizeDate(workingSince), joinedOn: normalizeDate(joinedOn) },
    } as Input<typeof putPaper>['body']
    saving.run({ params, body }).then(onDone, () => {})
  }

  return (
    <FileForm
      form={form}
      edit={edit}
      act={t('dossier.save')}
      busy={saving.busy}
      problem={saving.problem ?? deleting.problem}
      onSend={send}
      onClose={onDone}
    >
      {canDecide && paper.version !== undefined && (
        <div>
          <Popconfirm title={t('dossier.strikeSure')} onConfirm={() => deleting.run({ params }).then(onDone, () => {})}>
            <Button size="small" danger>
              {t('dossier.strike')}
            </Button>
          </Popconfirm>
        </div>
      )}
    </FileForm>
  )
}
