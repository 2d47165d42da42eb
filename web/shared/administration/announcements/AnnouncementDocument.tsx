import type { ReactElement } from 'react'
import { getAnnouncementFile } from '#contract/administration/announcements'
import { callForFile } from '../../client.ts'
import { dayOf, formatDate, formatDateTime, formatDeadline } from '../../dates.ts'
import { useFileDownload } from '../../download.ts'
import { useLanguage, useT } from '../../i18n.ts'
import type { Received } from './received.ts'
import './announcement.css'

type Content = Pick<Received, 'id' | 'title' | 'text' | 'files' | 'issuerName' | 'dueOn' | 'corrections' | 'withdrawalReason'>

/** Shows an announcement as an official document, on screen and on paper. */
export function AnnouncementDocument({
  announcement,
}: {
  announcement: Content & { sendAt: string | null } & Partial<Omit<Received, 'sendAt'>>
}): ReactElement {
  const { id, title, text, files, issuerName, sendAt, dueOn, corrections, withdrawalReason } = announcement
  const { forwards = [], postId, signedAt, signedBy, organisationName } = announcement
  const t = useT()
  const language = useLanguage()
  const download = useFileDownload((fileId: string) => callForFile(getAnnouncementFile, { params: { announcementId: id, fileId } }))
  const remarks = [
    ...(withdrawalReason === null ? [] : [t('announcements.withdrawnBecause', { reason: withdrawalReason })]),
    ...corrections.map(({ at, note }) => t('announcements.correctedAt', { time: formatDateTime(at, language), note })),
    ...forwards.map((forward) => t(forward.note === '' ? 'announcements.forwardedBy' : 'announcements.forwardedWith', forward)),
  ]
  return (
    <article className="card announcement">
      <h2>{title}</h2>
      {[...new Set(remarks)].map((remark) => (
        <p key={remark} className="announcement-remark">
          {remark}
        </p>
      ))}
      <div className="announcement-text">{text}</div>
      {files.length > 0 && (
        <section>
          <h3>{t('announcements.files')}</h3>
          <ol>
            {files.map(({ fileId, name }) => (
              <li key={fileId}>
                <button type="button" disabled={download.taking === fileId} onClick={() => download.take(fileId)}>
                  {name}
                </button>
              </li>
            ))}
          </ol>
          {download.problem && <p role="alert">{download.problem.message}</p>}
        </section>
      )}
      <p className="announcement-issuer">
        {issuerName}
        <br />
        {sendAt !== null && formatDate(dayOf(new Date(sendAt)), language)}
      </p>
      <p className="announcement-remark" role="status">
        {signedAt &&
          t('announcements.signedBy', { name: signedBy, organisation: organisationName, time: formatDateTime(signedAt, language) })}
        {!signedAt &&
          postId !== null &&
          withdrawalReason === null &&
          dueOn !== null &&
          t('announcements.signBy', { day: formatDeadline(dueOn, undefined, language) })}
      </p>
    </article>
  )
}
