/** Shares a gathering's PDF documents with another app (chat, printer), or downloads them if the device cannot share. */
import { getPaper, paperKinds } from '#contract/portal/papers'
import { callForFile } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { type PaperKind, availableDocuments } from '../../../shared/party-life/meetings/availableDocuments.ts'
import { canShare, saveToDownloads, shareFile, useFileDownload } from '../../../shared/download.ts'
import type { Gathering } from '../../party-life/meetings/meeting/gathering.ts'
import { Icon } from '../../ui/Icon.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import './translations.ts'

export function GatheringDocuments({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const params = { organisationId: gathering.organisationId, gatheringId: gathering.id }
  const { take, taking, problem } = useFileDownload(
    (kind: PaperKind) => callForFile(getPaper, { params, query: { kind } }),
    canShare() ? shareFile : saveToDownloads,
  )
  const kinds = availableDocuments(gathering)
  if (kinds.length === 0) return null

  return (
    <section aria-labelledby="take-away">
      <h2 id="take-away">{t('mobile.papers.title')}</h2>
      <ul className="rows card">
        {kinds.map((kind) => (
          <li key={kind}>
            <button
              type="button"
              className="row-button"
              disabled={taking !== undefined}
              aria-busy={taking === kind}
              onClick={() => take(kind)}
            >
              <span>
                {t(paperKinds.words[kind])}
                <small role="status">{taking === kind ? t('mobile.papers.writing') : ''}</small>
              </span>
              <Icon name="forward" />
            </button>
          </li>
        ))}
      </ul>
      <p className="quiet">{t(canShare() ? 'mobile.papers.share' : 'mobile.papers.keep')}</p>
      <ErrorMessage problem={problem} />
    </section>
  )
}
