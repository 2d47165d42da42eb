/** Report form (随手拍). A photo is enough; other fields are suggested or optional. Every change is saved as a draft. */
import { useEffect, useState } from 'react'
import { Redirect, useLocation } from 'wouter'
import { getSurroundings } from '#contract/public-services/reports'
import {
  personComplaintCode,
  categories,
  categoryGroups,
  allegesCorruption,
  isEmergency,
  mayBeAboutPerson,
  fallbackCategoryCode,
  suggestCategory,
} from '#procedures/reports'
import { parsePhoneNumber } from '../../../shared/digits.ts'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { setLargeText, useLargeText } from '../../../shared/appearance.ts'
import { MapView } from '../../../shared/directory/maps/MapView.tsx'
import { useOperation, useIsSaving } from '../../../shared/query.ts'
import { toReportMarks } from '../../../shared/public-services/reports/marks.ts'
import { Loading } from '../../../shared/states.tsx'
import { useVoice } from '../../party-life/meetings/meeting/useVoice.ts'
import { Field } from '../../ui/Field.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { BottomSheet } from '../../ui/BottomSheet.tsx'
import { Switch } from '../../ui/Switch.tsx'
import { TrackedReportPage, ReportMessagePage } from './TrackedReportPage.tsx'
import { PublicReportCard } from './NearbyPage.tsx'
import { Photos, blobSourceRef } from './Photos.tsx'
import {
  type ReportDraft,
  deleteReportItem,
  saveLastArea,
  newSecret,
  newStoredItem,
  saveReportItem,
  newIdWithoutTime,
  createReportToken,
  useReportStore,
  loadLastArea,
} from './reportStore.ts'
import { VillagePicker } from './VillagePicker.tsx'
import { StorageWarning } from '../../portal/install/StorageWarning.tsx'

/** Shows a report at the same URL from draft to result. A shared link carries the secret after `#`. */
export function ReportPage({ id }: { id: string | undefined }) {
  const { things, fleeting, uploadingId } = useReportStore()
  const [emptyDraft] = useState((): ReportDraft => ({
    kind: 'draft',
    ...newStoredItem(id ?? newIdWithoutTime()),
    secret: newSecret(),
    photos: [],
    what: '',
    address: '',
    signed: 'anonymous',
    name: '',
    phone: '',
    helped: false,
  }))
  if (id === undefined) return <Redirect to={`/snap/${emptyDraft.id}${window.location.search || '?new'}`} replace />
  if (things === undefined) return <Loading />
  const item = things.find((each) => each.id === id)
  const secret = /^#([\w-]+)/.exec(window.location.hash)?.[1]
  if (secret !== undefined) return <TrackedReportPage token={createReportToken(id, secret)} />
  if (item?.kind === 'token') return <TrackedReportPage token={item} />
  if (item === undefined && window.location.search === '') return <ReportMessagePage title="reports.notHere" text="reports.link.about" />
  const draft = item?.kind === 'draft' ? item : emptyDraft
  if (draft.waits && [...draft.photos, draft.voice].some((media) => media !== undefined && media.id === uploadingId))
    return <ReportMessagePage title="reports.uploading" text="reports.uploadingHow" />
  return draft.waits ? (
    <ReportMessagePage
      title={fleeting ? 'reports.fleeting' : 'reports.waits'}
      text={draft.place ? 'reports.waitsHow' : 'reports.waitsUnplaced'}
    >
      {!fleeting && <StorageWarning />}
    </ReportMessagePage>
  ) : (
    <ReportForm draft={draft} />
  )
}

interface DraftFieldProps {
  draft: ReportDraft
  change: (part: Partial<ReportDraft>) => void
}

/** Resolves the report's area: the user's choice, else the grid at a photo's location, else the last area used. */
function useReportLocation({ photos, spot: tapped, place: chosen }: ReportDraft) {
  const t = useT()
  const spot = tapped === undefined ? photos.find((shot) => shot.spot)?.spot : (tapped ?? undefined)
  const located = useOperation(getSurroundings, { body: { spot } }, { enabled: spot !== undefined })
  const place = chosen === undefined ? (located.data?.area ?? loadLastArea()) : (chosen ?? undefined)
  const around = useOperation(getSurroundings, { body: { areaCode: place?.code, spot } }, { enabled: place !== undefined }).data
  const noted = [located.data?.grid, t(tapped === undefined ? 'reports.where.ofPhoto' : 'reports.where.spot')].filter(Boolean).join(' · ')
  return { place, spot, around, where: located.error?.of('body.spot') ?? noted }
}

/** True if a clerk opened this page from the console to report for a resident. */
const isAssisted = () => window.location.search === '?helped'

function ReportForm({ draft }: { draft: ReportDraft }) {
  const t = useT()
  const isLargeText = useLargeText()
  const [, navigate] = useLocation()
  const [isRecording, setRecording] = useState(false)
  const { photos, voice, what, refused } = draft
  const change: DraftFieldProps['change'] = (part) => void saveReportItem({ ...draft, ...part, refused: undefined })
  const { place, spot, around, where } = useReportLocation(draft)
  const [showsDuplicates, setShowsDuplicates] = useState(false)
  const isReading = useIsSaving()
  const proposal = suggestCategory(what, around?.before, around?.ended)
  // Text that blames a person but also matches a problem category is classified by that category.
  const proposed =
    mayBeAboutPerson(what) && suggestCategory(what).category === fallbackCategoryCode ? personComplaintCode : proposal.category
  const category = allegesCorruption(what) ? personComplaintCode : (draft.category ?? proposed)
  const isSimilar = (one: { category: string }) => one.category === category || (category === fallbackCategoryCode && what === '')
  const near = around?.near.filter(isSimilar).slice(0, 3) ?? []
  const hasContent = photos.length > 0 || voice !== undefined || what.trim() !== ''
  function send() {
    const isFoundLater = Boolean(draft.sought?.trim())
    const errorKey =
      (category === personComplaintCode ? place : (place ?? spot)) === undefined && !isFoundLater
        ? 'reports.where.lacks'
        : isAssisted() && !draft.helped
          ? 'reports.sign.lacks'
          : undefined
    if (errorKey !== undefined) return void saveReportItem({ ...draft, refused: t(errorKey) })
    if (near.length > 0 && !showsDuplicates) return setShowsDuplicates(true)
    if (place !== undefined) saveLastArea(place)
    change({ place, spot, category, phone: parsePhoneNumber(draft.phone), waits: true })
  }
  return (
    <Page
      title={t('reports.title')}
      back="/"
      aside={
        <button type="button" className="text" aria-pressed={isLargeText} onClick={() => setLargeText(!isLargeText)}>
          {t('reports.large')}
        </button>
      }
      foot={
        <>
          {refused !== undefined && (
            <p className="note bad" role="alert">
              {refused}
            </p>
          )}
          <button type="button" className="button wide" disabled={!hasContent || isRecording || isReading} onClick={send}>
            {t('reports.send')}
          </button>
        </>
      }
    >
      {isLargeText && <ReadAloud text={t('reports.spoken')} />}
      <Photos photos={photos} onChange={(next) => change({ photos: next })} />
      <section className="card report-form">
        <Fields fields={{ what: { type: 'text', label: t('reports.what'), lines: 2, longest: 1000 } }} value={draft} change={change} />
        <VoiceField draft={draft} change={change} onRecording={setRecording} />
        <Switch
          name={t('reports.person')}
          hint={category === personComplaintCode ? t('reports.confided') : undefined}
          on={category === personComplaintCode}
          disabled={allegesCorruption(what)}
          onChange={(on) =>
            change({ category: on ? personComplaintCode : proposed === personComplaintCode ? fallbackCategoryCode : undefined })
          }
        />
        <p className={isEmergency(what) ? 'wrong' : 'note'} role={isEmergency(what) ? 'alert' : undefined}>
          {t('reports.emergency')} <a href="tel:110">110</a> · <a href="tel:119">119</a> · <a href="tel:120">120</a>
        </p>
      </section>
      <section className="card report-form">
        {spot !== undefined && (
          <p className="note" role="status">
            {where}
          </p>
        )}
        <VillagePicker
          place={place}
          onChange={(next) => change({ place: next ?? null, sought: undefined })}
          onSought={(sought) => change({ sought })}
        />
        {spot !== undefined && (
          <button type="button" className="text more" onClick={() => change({ spot: null, place })}>
            {t('reports.where.noSpot')}
          </button>
        )}
        <Fields fields={{ address: { type: 'text', label: t('reports.where.address'), longest: 100 } }} value={draft} change={change} />
        {place !== undefined && !isLargeText && (
          <details>
            <summary>{t('reports.where.map')}</summary>
            <MapView
              label={t('reports.where.map')}
              area={place.code}
              marks={toReportMarks(near)}
              picked={spot}
              onPick={(next) => change({ spot: next, place })}
            />
          </details>
        )}
      </section>
      {hasContent && (
        <>
          {showsDuplicates && (
            <BottomSheet title={t('reports.already')} onClose={() => setShowsDuplicates(false)}>
              {near.map((one) => (
                <PublicReportCard key={one.id} report={one} insteadOf={draft} from={spot} />
              ))}
              <button type="button" className="button wide" onClick={send}>
                {t('reports.different')}
              </button>
            </BottomSheet>
          )}
          <section className="card report-form">
            {category !== personComplaintCode && !isLargeText && (
              <CategoryField
                value={category}
                ended={around?.ended ?? []}
                confidence={draft.category === undefined ? proposal.confidence : undefined}
                change={change}
              />
            )}
            <ReporterFields draft={draft} change={change} />
          </section>
          <button
            type="button"
            className="text quiet more"
            onClick={() => void deleteReportItem(draft.id).then(() => navigate('/snap', { replace: true }))}
          >
            {t('reports.discard')}
          </button>
        </>
      )}
      <LinkList rows={[{ href: '/nearby', name: t('reports.near.both') }]} />
    </Page>
  )
}

function VoiceField({ draft, change, onRecording }: DraftFieldProps & { onRecording: (is: boolean) => void }) {
  const t = useT()
  const recorder = useVoice()
  const { voice, state } = recorder
  useEffect(() => {
    onRecording(state === 'recording')
    if (voice === null) return
    recorder.drop()
    change({ voice: { id: newIdWithoutTime(), blob: voice.blob } })
  })
  if (draft.voice !== undefined)
    return (
      <div className="apart">
        {/* oxlint-disable-next-line jsx-a11y/media-has-caption -- their own voice, just spoken */}
        <audio ref={blobSourceRef(draft.voice.blob)} controls />
        <span className="note">{t('reports.voice.heard')}</span>
        <button type="button" className="text" onClick={() => change({ voice: undefined })}>
          {t('reports.remove')}
        </button>
      </div>
    )
  if (!recorder.possible) return null
  return (
    <button type="button" className="text more" onClick={() => (state === 'recording' ? recorder.stop() : void recorder.start())}>
      <Icon name="listen" />
      {t(`reports.voice.${state}`)}
    </button>
  )
}

/** @param confidence of the suggested category; undefined once the user has chosen one */
function CategoryField({
  value,
  ended,
  confidence,
  change,
}: Pick<DraftFieldProps, 'change'> & { value: string; ended: readonly string[]; confidence: number | undefined }) {
  const t = useT()
  const confidenceHint =
    confidence === undefined ? undefined : t(`reports.sure.${confidence > 0.7 ? 'very' : confidence > 0 ? 'little' : 'not'}`)
  return (
    <Field label={t('reports.category')} hint={confidenceHint}>
      {(attributes) => (
        <select {...attributes} value={value} onChange={({ target }) => change({ category: target.value })}>
          {Object.entries(categoryGroups).map(([group, words]) => (
            <optgroup key={group} label={t(words)}>
              {categories
                .filter(({ code }) => code.startsWith(group) && !ended.includes(code))
                .map((one) => (
                  <option key={one.code} value={one.code}>
                    {t(one.words)}
                  </option>
                ))}
            </optgroup>
          ))}
        </select>
      )}
    </Field>
  )
}

function ReporterFields({ draft, change }: DraftFieldProps) {
  const t = useT()
  const { signed } = draft
  return (
    <details open={isAssisted() || undefined}>
      <summary>{t('reports.sign.summary', { how: t(`reports.sign.${signed}`) })}</summary>
      <div className="stack">
        <Fields
          fields={{
            // Clear the name on change, so that a real name does not become the pseudonym that offices can read.
            signed: {
              type: 'one of',
              spread: true,
              label: t('reports.sign.how'),
              options: ['anonymous', 'pseudonym', 'name'],
              nameOf: (how) => t(dynamicKey(`reports.sign.${how}`)),
              also: () => ({ name: '' }),
            },
            name: signed !== 'anonymous' && { type: 'text', label: t(`reports.sign.${signed}Asked`), longest: 20 },
            phone: { type: 'digits', label: t('reports.sign.phone'), hint: t('reports.sign.sealed'), longest: 20 },
            helped: { type: 'yes/no', label: t('reports.sign.helped') },
          }}
          value={draft}
          change={change}
        />
      </div>
    </details>
  )
}
