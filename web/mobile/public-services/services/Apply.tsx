/** Application form for a procedure. The draft stays on the device until it is sent. A rejected application prefills the form again. */
import { useState } from 'react'
import { Redirect, useLocation, useSearch } from 'wouter'
import { openCase, openMyCase } from '#contract/core/cases'
import { getProcedure } from '#contract/core/procedures'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import { getShown } from '#contract/core/publicCases'
import type { Answers } from '#procedures'
import { forOneself, type Guide, knownFrom, newSecret, without } from '../../../shared/core/cases/said.ts'
import { newId } from '../../../shared/device.ts'
import { ElectionRequest } from '../../../shared/membership/elections/late.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { draftOf, keepDraft } from '../../../shared/offline/drafts.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Failed, Loading } from '../../../shared/states.tsx'
import type { Place } from '../../party-life/floating/AreaSearch.tsx'
import { Page } from '../../ui/Page.tsx'
import { Rows } from '../../ui/Rows.tsx'
import { answeredIn } from './answered.ts'
import { Questions } from './Questions.tsx'
import { type Applied, useApplied } from './useApplied.ts'
import './translations.ts'

interface Draft {
  caseId: string
  place: Place | undefined
  answers: Answers
}

/** The path of the last submitted case for each draft, so that going back shows the case instead of an empty form. */
const sent = new Map<string, string>()

export const draftName = (code: string): string => `case.${code}`

/** The page that started this application, with the values that it supplies. */
interface From {
  href: string
  name: string
  known: Answers
}

export function Apply({ code, from }: { code: string; from?: From }) {
  const t = useT()
  const search = new URLSearchParams(useSearch())
  const about = search.get('about')
  const applied = useApplied(code, !search.has('of'))
  const request = useOperation(getProcedure, { params: { code }, query: {} })
  // Prefill the published item that the user came from, so that they need not search for it.
  const shown = useOperation(getShown, { params: { caseId: about ?? '' } }, { enabled: about !== null })
  if (request.data?.code === 'election') return <Electing guide={request.data} />
  if (request.data !== undefined && applied !== undefined && (about === null || shown.data !== undefined || shown.error))
    return <Applying guide={request.data} about={shown.data} from={from} applied={applied} />
  return (
    <Page title={t('mobile.services.title')} back={`/services/${code}`}>
      {request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />}
    </Page>
  )
}

function Electing({ guide }: { guide: Guide }) {
  const localize = useLocalize()
  const { post } = useSession()
  const [, navigate] = useLocation()
  const of = new URLSearchParams(useSearch()).get('of') ?? post?.organisationId ?? ''
  return (
    <Page title={localize(guide.words)} back="/">
      <ElectionRequest organisationId={of} onOpened={(caseId) => navigate(`/cases/${caseId}?of=${of}`, { replace: true })} />
    </Page>
  )
}

interface ApplyingProps {
  guide: Guide
  about: ReturnsOf<typeof getShown> | undefined
  from: From | undefined
  applied: Applied
}

function Applying({ guide, about, from, applied }: ApplyingProps) {
  const t = useT()
  const localize = useLocalize()
  const { me, post } = useSession()
  const { told } = useSync()
  const [, navigate] = useLocation()
  const search = useSearch()
  // Set if an organisation opens the case, for itself or for a member without a phone. Undefined if users apply for themselves.
  const of = guide.own === null || new URLSearchParams(search).has('of') ? (post?.organisationId ?? '') : undefined
  const [own, there] = [useAction(openMyCase), useAction(openCase)]
  const opening = of === undefined ? own : there
  const isApplied = guide.own !== null
  // A township reports for its own area. Higher levels must select the area.
  const hasPlace = guide.of === 'place' && (isApplied || post?.organisationKind !== 'SERVICE_CENTRE')
  const name = draftName([guide.code, of, about?.id].filter(Boolean).join('.'))
  const { area, situations, number } = answeredIn(new URLSearchParams(search), guide.forms[guide.opens]?.['situations']?.options)
  const [draft, setDraft] = useState<Draft>(() => {
    const cameBack = told.find(({ act, receipt }) => receipt.outcome === 'REFUSED' && act.operation === openMyCase.id)?.act.body as
      | BodyIn<typeof openMyCase>
      | undefined
    const again =
      cameBack?.procedure === guide.code
        ? { place: cameBack.areaCode === undefined ? undefined : { code: cameBack.areaCode, name: '' }, answers: cameBack.answers }
        : undefined
    const { area: home, self } = isApplied && hasPlace ? applied : { area: undefined, self: undefined }
    const [who] = Object.entries(guide.forms[guide.opens] ?? {}).find(([, { type }]) => type === 'person') ?? []
    const usual = { place: home === undefined ? undefined : { code: home, name: '' }, answers: who && self ? { [who]: self } : {} }
    const fresh = { ...usual, ...again, caseId: newId() }
    const begun = draftOf(me.accountId, name) as Draft | null
    if (begun !== null && new URLSearchParams(search).has('q')) return begun
    // Choices just made in the guide override an older draft.
    const { place, answers, caseId } = begun ?? fresh
    return {
      caseId,
      place: area === undefined ? place : { code: area, name: '' },
      answers: { ...answers, ...(situations && { situations }) },
    }
  })
  const known = from?.known ?? (number === undefined ? knownFrom(about, guide.code) : { number })
  const [secret] = useState(newSecret)
  const change = (next: Draft) => {
    opening.reset()
    setDraft(next)
    keepDraft(me.accountId, name, next)
  }
  const before = sent.get(name)
  if (before !== undefined && new URLSearchParams(search).has('q') && draftOf(me.accountId, name) === null)
    return <Redirect to={before} replace />
  return (
    <Questions
      guide={without(of === undefined ? forOneself(guide) : guide, Object.keys(known)[0] ?? '')}
      form={guide.opens}
      lead={(from ?? about)?.name}
      answered={situations && 'situations'}
      back={
        from?.href ??
        (about !== undefined ? `/news/${about.id}` : of === undefined ? `/services/${guide.code}` : `/organisation/cases/${guide.code}`)
      }
      answers={draft.answers}
      onChange={(answers) => change({ ...draft, answers })}
      {...(hasPlace ? { place: { chosen: draft.place, choose: (place: Place | undefined) => change({ ...draft, place }) } } : {})}
      act={t(hasPlace && isApplied ? 'mobile.services.send' : 'mobile.services.sendAgain')}
      busy={opening.busy}
      problem={opening.problem}
      onSend={async (answers) => {
        const { caseId, place } = draft
        const body = {
          procedure: guide.code,
          version: guide.version,
          answers: { ...known, ...answers },
          ...(hasPlace ? { areaCode: place?.code ?? '', ...(isApplied && { secret }) } : {}),
        }
        try {
          await (of === undefined ? own.run({ params: { caseId }, body }) : there.run({ params: { organisationId: of, caseId }, body }))
        } catch {
          return
        }
        keepDraft(me.accountId, name, null)
        const page = `/cases/${caseId}${of === undefined ? '' : `?of=${of}`}`
        sent.set(name, page)
        navigate(page, { replace: true })
      }}
    >
      <Rows
        rows={applied.running.map(({ id, name: whose, stateWords }) => ({
          href: `/cases/${id}`,
          name: t('mobile.services.running'),
          note: [whose, localize(stateWords)].filter(Boolean).join(' · '),
        }))}
      />
      {!isApplied && guide.byMinutes && <p className="note">{localize(guide.about)}</p>}
    </Questions>
  )
}
