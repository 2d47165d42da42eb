/** Print section (打印): links to the A4 PDFs that are available for a gathering. */
import { getPaper, paperKinds } from '#contract/portal/papers'
import { callForFile } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { type PaperKind, availableDocuments } from '../../../shared/party-life/meetings/availableDocuments.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import type { Gathering } from '../../../shared/party-life/meetings/gathering.ts'

export function GatheringDocuments({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const params = { organisationId: gathering.organisationId, gatheringId: gathering.id }
  const { take, taking, problem } = useFileDownload((kind: PaperKind) => callForFile(getPaper, { params, query: { kind } }))
  const kinds = availableDocuments(gathering)
  if (kinds.length === 0) return null

  return (
    <section aria-labelledby="printing">
      <h3 id="printing">{t('console.papers.print')}</h3>
      <ul className="buttons">
        {kinds.map((kind) => (
          <li key={kind}>
            <button type="button" className="link" disabled={taking !== undefined} onClick={() => take(kind)}>
              {t(paperKinds.words[kind])}
            </button>
          </li>
        ))}
      </ul>
      <p className="quiet" role="status">
        {taking === undefined ? t('console.papers.printNote') : t('console.papers.writing', { name: t(paperKinds.words[taking]) })}
      </p>
      <FormError problem={problem} />
    </section>
  )
}
