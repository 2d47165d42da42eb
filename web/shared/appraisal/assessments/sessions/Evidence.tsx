/**
 * The evidence beside the video: an indicator's figures, their rows, the meeting records and the random sample. It can be viewed but not
 * downloaded.
 */
import { type ReactNode, useState } from 'react'
import type { Fact } from '#contract/appraisal/facts'
import { drawSessionSample, getEvidence, getEvidencePicture, getEvidenceRecord, listEvidenceRows } from '#contract/appraisal/sessions'
import { IndicatorLine } from '../assessed/Indicator.tsx'
import { useLocalize, useT } from '../../../i18n.ts'
import { useAction, useOperation } from '../../../query.ts'
import { useFileUrl } from '../../../core/rooms/useFileUrl.ts'
import { Failed, Loading } from '../../../states.tsx'
import { SessionErrorMessage } from './parts.tsx'
import { type At, isLive, type Seated } from './translations.ts'

interface EvidenceRequest {
  params: At
  query: { gatheringId: string; fact?: Fact }
}

/** Renders its children only when expanded, because every read of evidence is logged. */
function LazyDetails({ words, children }: { words: string; children: ReactNode }) {
  const [open, setOpen] = useState(false)
  return (
    <details className="session-opening" onToggle={(event) => event.target === event.currentTarget && setOpen(event.currentTarget.open)}>
      <summary>{words}</summary>
      {open && children}
    </details>
  )
}

function EvidenceImage({ params, query, fileId, words }: EvidenceRequest & { fileId: string; words: string }) {
  const { url, problem, again } = useFileUrl(getEvidencePicture, { params, query: { ...query, fileId } })
  if (url === undefined) return problem ? <Failed problem={problem} retry={again} /> : <Loading />
  return <img src={url} alt={words} draggable={false} />
}

function EvidenceRecordView(request: EvidenceRequest) {
  const t = useT()
  const { data, error, refetch } = useOperation(getEvidenceRecord, request, { staleTime: Infinity })
  if (data === undefined) return error ? <Failed problem={error} retry={() => void refetch()} /> : <Loading />
  const { title, heldOn, expected, present, agenda, minutes, resolutions, pictureIds, otherFiles } = data
  return (
    <article className="follows">
      <p>
        <b>{title}</b> <small>{t('sessions.record.came', { heldOn, expected, present })}</small>
      </p>
      {agenda.length > 0 && <p>{t('sessions.record.agenda', { items: agenda.join(' · ') })}</p>}
      <p className="prose">{minutes}</p>
      {resolutions.length > 0 && <p>{t('sessions.record.resolved', { items: resolutions.join(' · ') })}</p>}
      {pictureIds.map((fileId, n) => (
        <LazyDetails key={fileId} words={t('sessions.record.picture', { n: n + 1 })}>
          <EvidenceImage {...request} fileId={fileId} words={t('sessions.record.picture', { n: n + 1 })} />
        </LazyDetails>
      ))}
      {otherFiles > 0 && <p className="quiet">{t('sessions.record.files', { count: otherFiles })}</p>}
    </article>
  )
}

function EvidenceRecordList({ params, gatheringIds, fact }: { params: At; gatheringIds: readonly string[]; fact?: Fact }) {
  const t = useT()
  return gatheringIds.map((gatheringId, n) => (
    <LazyDetails key={gatheringId} words={`${t('sessions.record.open')}${gatheringIds.length > 1 ? ` ${n + 1}` : ''}`}>
      <EvidenceRecordView params={params} query={{ gatheringId, ...(fact && { fact }) }} />
    </LazyDetails>
  ))
}

export function Evidence({ params, session, code }: { params: At; session: Seated; code: string | undefined }) {
  const t = useT()
  const { data, error, refetch } = useOperation(getEvidence, { params })
  const indicator = session.indicators.find((each) => each.code === code)
  if (indicator === undefined) return null
  const renderRecords = (gatheringIds: readonly string[], fact: Fact) => (
    <EvidenceRecordList params={params} gatheringIds={gatheringIds} fact={fact} />
  )
  return (
    <section className="card session-evidence" aria-label={t('sessions.evidence')}>
      {data === undefined ? (
        error ? (
          <Failed problem={error} retry={() => void refetch()} />
        ) : (
          <Loading />
        )
      ) : (
        <IndicatorLine
          key={code}
          open
          indicator={indicator}
          measured={data.measured}
          line={data.reckoning.lines.find((line) => line.code === code)}
          rows={{ operation: listEvidenceRows, params, renderRecords }}
        />
      )}
      {indicator.formula !== undefined && <p className="quiet">{t('sessions.onRecord')}</p>}
    </section>
  )
}

/** @param params set for an expert, who may open the records */
export function SampleList({ sample, params }: { sample: NonNullable<Seated['sample']>; params?: At }) {
  const [t, localize] = [useT(), useLocalize()]
  return (
    <section className="card" aria-label={t('sessions.sample.title')}>
      <h3>{t('sessions.sample.title')}</h3>
      <ul className="session-rows">
        {sample.rows.map(({ organisationName, day, what, gatheringIds }) => (
          <li key={gatheringIds.join()}>
            <b>{organisationName}</b> <time dateTime={day}>{day}</time>
            <small>{localize(what)}</small>
            {params && <EvidenceRecordList params={params} gatheringIds={gatheringIds} />}
          </li>
        ))}
      </ul>
      <p className="quiet">{t('sessions.sample.drawn', { among: sample.among, seed: sample.seed })}</p>
    </section>
  )
}

export function RandomSample({ params, session }: { params: At; session: Seated }) {
  const t = useT()
  const { run, busy, problem } = useAction(drawSessionSample)
  if (session.sample !== null) return <SampleList sample={session.sample} params={params} />
  if (!session.leads || !isLive(session)) return null
  return (
    <section className="card" aria-label={t('sessions.sample.title')}>
      <div className="apart">
        <p className="quiet">{t('sessions.sample.once')}</p>
        <button type="button" className="button outline" disabled={busy} onClick={() => void run({ params, body: {} }).catch(() => {})}>
          {t('sessions.sample.draw')}
        </button>
      </div>
      <SessionErrorMessage problem={problem} />
    </section>
  )
}
