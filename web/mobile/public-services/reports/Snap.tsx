/** Report form (随手拍). A photo is enough; other fields are suggested or optional. Every change is saved as a draft. */
import { useEffect, useState } from 'react'
import { Redirect, useLocation } from 'wouter'
import { getSurroundings } from '#contract/public-services/reports'
import { aboutPerson, categories, groups, isAboutPerson, isEmergency, mayBeAboutPerson, other, propose } from '#procedures/reports'
import { phoneIn } from '../../../shared/digits.ts'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { chooseElder, useLargeText } from '../../../shared/appearance.ts'
import { MapView } from '../../../shared/directory/maps/MapView.tsx'
import { useOperation, useSending } from '../../../shared/query.ts'
import { marksOf } from '../../../shared/public-services/reports/marks.ts'
import { Loading } from '../../../shared/states.tsx'
import { useVoice } from '../../party-life/meetings/meeting/useVoice.ts'
import { Field } from '../../ui/Field.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { Rows } from '../../ui/Rows.tsx'
import { BottomSheet } from '../../ui/Sheet.tsx'
import { Switch } from '../../ui/Switch.tsx'
import { Followed, Said } from './Followed.tsx'
import { PublicCard } from './Near.tsx'
import { Photos, showing } from './Photos.tsx'
import { type Draft, drop, keepPlace, newSecret, newThing, put, timelessId, tokenOf, usePocket, usualPlace } from './reportStore.ts'
import { Where } from './Where.tsx'

/** Shows a report at the same URL from draft to result. A shared link carries the secret after `#`. */
export function Snap({ id }: { id: string | undefined }) {
  const { things, fleeting } = usePocket()
  const [fresh] = useState((): Draft => ({
    kind: 'draft',
    ...newThing(id ?? timelessId()),
    secret: newSecret(),
    photos: [],
    what: '',
    address: '',
    signed: 'anonymous',
    name: '',
    phone: '',
    helped: false,
  }))
  if (id === undefined) return <Redirect to={`/snap/${fresh.id}${window.location.search || '?new'}`} replace />
  if (things === undefined) return <Loading />
  const thing = things.find((each) => each.id === id)
  const secret = /^#([\w-]+)/.exec(window.location.hash)?.[1]
  if (secret !== undefined) return <Followed token={tokenOf(id, secret)} />
  if (thing?.kind === 'token') return <Followed token={thing} />
  if (thing === undefined && window.location.search === '') return <Said title="reports.notHere" text="reports.link.about" />
  const draft = thing?.kind === 'draft' ? thing : fresh
  return draft.waits ? (
    <Said title={fleeting ? 'reports.fleeting' : 'reports.waits'} text={draft.place ? 'reports.waitsHow' : 'reports.waitsUnplaced'} />
  ) : (
    <Writing draft={draft} />
  )
}

interface PartProps {
  draft: Draft
  change: (part: Partial<Draft>) => void
}

/** Resolves the report's area: the user's choice, else the grid at a photo's location, else the last area used. */
function usePlace({ photos, spot: tapped, place: chosen }: Draft) {
  const t = useT()
  const spot = tapped === undefined ? photos.find((shot) => shot.spot)?.spot : (tapped ?? undefined)
  const located = useOperation(getSurroundings, { body: { spot } }, { enabled: spot !== undefined })
  const place = chosen === undefined ? (located.data?.area ?? usualPlace()) : (chosen ?? undefined)
  const around = useOperation(getSurroundings, { body: { areaCode: place?.code, spot } }, { enabled: place !== undefined }).data
  const noted = [located.data?.grid, t(tapped === undefined ? 'reports.where.ofPhoto' : 'reports.where.spot')].filter(Boolean).join(' · ')
  return { place, spot, around, where: located.error?.of('body.spot') ?? noted }
}

/** True if a clerk opened this page from the console to report for a resident. */
const isForOther = () => window.location.search === '?helped'

function Writing({ draft }: { draft: Draft }) {
  const t = useT()
  const elder = useLargeText()
  const [, navigate] = useLocation()
  const [isRecording, setRecording] = useState(false)
  const { photos, voice, what, refused } = draft
  const change: PartProps['change'] = (part) => void put({ ...draft, ...part, refused: undefined })
  const { place, spot, around, where } = usePlace(draft)
  const [isAsked, setAsked] = useState(false)
  const isReading = useSending()
  const proposal = propose(what, around?.before, around?.ended)
  // Text that blames a person but also matches a problem category is classified by that category.
  const proposed = mayBeAboutPerson(what) && propose(what).category === other ? aboutPerson : proposal.category
  const category = isAboutPerson(what) ? aboutPerson : (draft.category ?? proposed)
  const isLike = (one: { category: string }) => one.category === category || (category === other && what === '')
  const near = around?.near.filter(isLike).slice(0, 3) ?? []
  const hasSaid = photos.length > 0 || voice !== undefined || what.trim() !== ''
  function send() {
    const isFoundLater = Boolean(draft.sought?.trim())
    const lacks =
      (category === aboutPerson ? place : (place ?? spot)) === undefined && !isFoundLater
        ? 'reports.where.lacks'
        : isForOther() && !draft.helped
          ? 'reports.sign.lacks'
          : undefined
    if (lacks !== undefined) return void put({ ...draft, refused: t(lacks) })
    if (near.length > 0 && !isAsked) return setAsked(true)
    if (place !== undefined) keepPlace(place)
    change({ place, spot, category, phone: phoneIn(draft.phone), waits: true })
  }
  return (
    <Page
      title={t('reports.title')}
      back="/"
      aside={
        <button type="button" className="text" aria-pressed={elder} onClick={() => chooseElder(!elder)}>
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
          <button type="button" className="button wide" disabled={!hasSaid || isRecording || isReading} onClick={send}>
            {t('reports.send')}
          </button>
        </>
      }
    >
      {elder && <ReadAloud text={t('reports.spoken')} />}
      <Photos photos={photos} onChange={(next) => change({ photos: next })} />
      <section className="card report-form">
        <Fields asks={{ what: { type: 'text', label: t('reports.what'), lines: 2, longest: 1000 } }} value={draft} change={change} />
        <Voice draft={draft} change={change} onRecording={setRecording} />
        <Switch
          name={t('reports.person')}
          hint={category === aboutPerson ? t('reports.confided') : undefined}
          on={category === aboutPerson}
          disabled={isAboutPerson(what)}
          onChange={(on) => change({ category: on ? aboutPerson : proposed === aboutPerson ? other : undefined })}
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
        <Where
          place={place}
          onChange={(next) => change({ place: next ?? null, sought: undefined })}
          onSought={(sought) => change({ sought })}
        />
        {spot !== undefined && (
          <button type="button" className="text more" onClick={() => change({ spot: null, place })}>
            {t('reports.where.noSpot')}
          </button>
        )}
        <Fields asks={{ address: { type: 'text', label: t('reports.where.address'), longest: 100 } }} value={draft} change={change} />
        {place !== undefined && !elder && (
          <details>
            <summary>{t('reports.where.map')}</summary>
            <MapView
              label={t('reports.where.map')}
              area={place.code}
              marks={marksOf(near)}
              picked={spot}
              onPick={(next) => change({ spot: next, place })}
            />
          </details>
        )}
      </section>
      {hasSaid && (
        <>
          {isAsked && (
            <BottomSheet title={t('reports.already')} onClose={() => setAsked(false)}>
              {near.map((one) => (
                <PublicCard key={one.id} report={one} insteadOf={draft} from={spot} />
              ))}
              <button type="button" className="button wide" onClick={send}>
                {t('reports.different')}
              </button>
            </BottomSheet>
          )}
          <section className="card report-form">
            {category !== aboutPerson && !elder && (
              <Category
                value={category}
                ended={around?.ended ?? []}
                confidence={draft.category === undefined ? proposal.confidence : undefined}
                change={change}
              />
            )}
            <Signature draft={draft} change={change} />
          </section>
          <button
            type="button"
            className="text quiet more"
            onClick={() => void drop(draft.id).then(() => navigate('/snap', { replace: true }))}
          >
            {t('reports.discard')}
          </button>
        </>
      )}
      <Rows rows={[{ href: '/nearby', name: t('reports.near.both') }]} />
    </Page>
  )
}

function Voice({ draft, change, onRecording }: PartProps & { onRecording: (is: boolean) => void }) {
  const t = useT()
  const recorder = useVoice()
  const { voice, state } = recorder
  useEffect(() => {
    onRecording(state === 'recording')
    if (voice === null) return
    recorder.drop()
    change({ voice: { id: timelessId(), blob: voice.blob } })
  })
  if (draft.voice !== undefined)
    return (
      <div className="apart">
        {/* oxlint-disable-next-line jsx-a11y/media-has-caption -- their own voice, just spoken */}
        <audio ref={showing(draft.voice.blob)} controls />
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
function Category({
  value,
  ended,
  confidence,
  change,
}: Pick<PartProps, 'change'> & { value: string; ended: readonly string[]; confidence: number | undefined }) {
  const t = useT()
  const sure = confidence === undefined ? undefined : t(`reports.sure.${confidence > 0.7 ? 'very' : confidence > 0 ? 'little' : 'not'}`)
  return (
    <Field label={t('reports.category')} hint={sure}>
      {(attributes) => (
        <select {...attributes} value={value} onChange={({ target }) => change({ category: target.value })}>
          {Object.entries(groups).map(([group, words]) => (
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

function Signature({ draft, change }: PartProps) {
  const t = useT()
  const { signed } = draft
  return (
    <details open={isForOther() || undefined}>
      <summary>{t('reports.sign.summary', { how: t(`reports.sign.${signed}`) })}</summary>
      <div className="stack">
        <Fields
          asks={{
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
