/** Application form for a procedure. The draft stays on the device until it is sent. A rejected application prefills the form again. */
import { useState } from 'react'
import { Redirect, useLocation, useSearch } from 'wouter'
import { openCase, openMyCase } from '#contract/core/cases'
import { getProcedure } from '#contract/core/procedures'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import { getShown } from '#contract/core/publicCases'
import type { Answers } from '#procedures'
import { guideForOwnCase, type Guide, prefillFromPublished, newSecret, withoutQuestion } from '../../../shared/core/cases/caseAnswers.ts'
import type { Problem } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { ElectionRequest } from '../../../shared/membership/elections/lazy.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { loadDraft, saveDraft } from '../../../shared/offline/drafts.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Failed, Loading } from '../../../shared/states.tsx'
import type { SelectedArea } from '../../party-life/floating/AreaSearch.tsx'
import { Page } from '../../ui/Page.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { parsePrefillParams } from './parsePrefillParams.ts'
import { AttachmentStoreContext } from '../../../shared/core/cases/useFileUpload.ts'
import { ownCaseAttachments } from './ownCaseAttachments.ts'
import { FormWizard } from './FormWizard.tsx'
import { type PreviousApplications, usePreviousApplications } from './usePreviousApplications.ts'
import './translations.ts'

interface Draft {
  caseId: string
  place: SelectedArea | undefined
  answers: Answers
}

/** The path of the last submitted case for each draft, so that going back shows the case instead of an empty form. */
const submittedCasePaths = new Map<string, string>()

export const draftName = (code: string): string => `case.${code}`

/** The page that started this application, with the values that it supplies. */
interface SourcePage {
  href: string
  name: string
  known: Answers
}

export function Apply({ code, from }: { code: string; from?: SourcePage }) {
  const t = useT()
  const search = new URLSearchParams(useSearch())
  const about = search.get('about')
  const applied = usePreviousApplications(code, !search.has('of'))
  const request = useOperation(getProcedure, { params: { code }, query: {} })
  // Prefill the published item that the user came from, so that they need not search for it.
  const subjectRequest = useOperation(getShown, { params: { caseId: about ?? '' } }, { enabled: about !== null })
  if (request.data?.code === 'election') return <ElectionApplication guide={request.data} />
  if (request.data !== undefined && applied !== undefined && (about === null || subjectRequest.data !== undefined || subjectRequest.error))
    return <ApplicationForm guide={request.data} about={subjectRequest.data} from={from} applied={applied} />
  return (
    <Page title={t('mobile.services.title')} back={`/services/${code}`}>
      {request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />}
    </Page>
  )
}

function ElectionApplication({ guide }: { guide: Guide }) {
  const localize = useLocalize()
  const { post } = useSession()
  const [, navigate] = useLocation()
  const organisationId = new URLSearchParams(useSearch()).get('of') ?? post?.organisationId ?? ''
  return (
    <Page title={localize(guide.words)} back="/">
      <ElectionRequest
        organisationId={organisationId}
        onOpened={(caseId) => navigate(`/cases/${caseId}?of=${organisationId}`, { replace: true })}
      />
    </Page>
  )
}

interface ApplicationFormProps {
  guide: Guide
  about: ReturnsOf<typeof getShown> | undefined
  from: SourcePage | undefined
  applied: PreviousApplications
}

/** Reads the half day that a visitor chose in a hall's calendar. `hall` is its id, its owner's id and its name, with spaces. */
function parseVisitSlot(search: URLSearchParams): Answers {
  const [[entryId, organisationId, ...name], day, half] = [(search.get('hall') ?? '').split(' '), search.get('day'), search.get('half')]
  return entryId && organisationId && day && half ? { hall: { entryId, organisationId, name: name.join(' ') }, day, half } : {}
}

function ApplicationForm({ guide, about, from, applied }: ApplicationFormProps) {
  const t = useT()
  const localize = useLocalize()
  const { me, post } = useSession()
  const { told } = useSync()
  const [, navigate] = useLocation()
  const search = useSearch()
  // Set if an organisation opens the case, for itself or for a member without a phone. Undefined if users apply for themselves.
  const organisationId = guide.own === null || new URLSearchParams(search).has('of') ? (post?.organisationId ?? '') : undefined
  const [openAsSelf, openAsOrganisation] = [useAction(openMyCase), useAction(openCase)]
  const opening = organisationId === undefined ? openAsSelf : openAsOrganisation
  const isApplied = guide.own !== null
  // A township reports for its own area. Higher levels must select the area.
  const hasPlace = guide.of === 'place' && (isApplied || post?.organisationKind !== 'SERVICE_CENTRE')
  const name = draftName([guide.code, organisationId, about?.id].filter(Boolean).join('.'))
  const { area, situations, number } = parsePrefillParams(new URLSearchParams(search), guide.forms[guide.opens]?.['situations']?.options)
  const { area: home, self } = isApplied && hasPlace ? applied : { area: undefined, self: undefined }
  const [personField] = Object.entries(guide.forms[guide.opens] ?? {}).find(([, { type }]) => type === 'person') ?? []
  const defaults = {
    place: home === undefined ? undefined : { code: home, name: '' },
    answers: {
      ...(personField && self && { [personField]: self }),
      ...(guide.code === 'wish' && organisationId === undefined && { contact: me.name }),
    },
  }
  const chosenInGuide = {
    ...(situations && { situations }),
    ...(['visit', 'branch-visit'].includes(guide.code) && parseVisitSlot(new URLSearchParams(search))),
  }
  const prefilled = [...((area ?? home) === undefined ? [] : ['place']), ...Object.keys({ ...defaults.answers, ...chosenInGuide })]
  const [draft, setDraft] = useState<Draft>(() => {
    const rejectedBody = told.find(({ act, receipt }) => receipt.outcome === 'REFUSED' && act.operation === openMyCase.id)?.act.body as
      | BodyIn<typeof openMyCase>
      | undefined
    const restored =
      rejectedBody?.procedure === guide.code
        ? {
            place: rejectedBody.areaCode === undefined ? undefined : { code: rejectedBody.areaCode, name: '' },
            answers: rejectedBody.answers,
          }
        : undefined
    const fresh = { ...defaults, ...restored, caseId: newId() }
    const storedDraft = loadDraft(me.accountId, name) as Draft | null
    if (storedDraft !== null && new URLSearchParams(search).has('q')) return storedDraft
    // Choices just made in the guide override an older draft.
    const { place, answers, caseId } = storedDraft ?? fresh
    return {
      caseId,
      place: area === undefined ? place : { code: area, name: '' },
      answers: { ...answers, ...chosenInGuide },
    }
  })
  const known = from?.known ?? (number === undefined ? prefillFromPublished(about, guide.code) : { number })
  const [secret] = useState(newSecret)
  const keep = (next: Draft) => {
    setDraft(next)
    saveDraft(me.accountId, name, next)
  }
  const change = (next: Draft) => {
    opening.reset()
    keep(next)
  }
  const before = submittedCasePaths.get(name)
  if (before !== undefined && new URLSearchParams(search).has('q') && loadDraft(me.accountId, name) === null)
    return <Redirect to={before} replace />
  const wizard = (
    <FormWizard
      guide={withoutQuestion(organisationId === undefined ? guideForOwnCase(guide) : guide, Object.keys(known)[0] ?? '')}
      form={guide.opens}
      lead={(from ?? about)?.name}
      prefilled={prefilled}
      back={
        from?.href ??
        (about !== undefined
          ? `/news/${about.id}`
          : organisationId === undefined
            ? `/services/${guide.code}`
            : `/organisation/cases/${guide.code}`)
      }
      answers={draft.answers}
      onChange={(answers) => change({ ...draft, answers })}
      {...(hasPlace ? { place: { chosen: draft.place, choose: (place: SelectedArea | undefined) => change({ ...draft, place }) } } : {})}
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
          await (organisationId === undefined
            ? openAsSelf.run({ params: { caseId }, body })
            : openAsOrganisation.run({ params: { organisationId, caseId }, body: { ...body, strictDates: true } }))
        } catch (error) {
          // Another tab has sent this draft. Without a new id, every later application would be refused too.
          if ((error as Problem).code === 'ID_TAKEN') keep({ ...draft, caseId: newId() })
          return
        }
        saveDraft(me.accountId, name, null)
        const page = `/cases/${caseId}${organisationId === undefined ? '' : `?of=${organisationId}`}`
        submittedCasePaths.set(name, page)
        navigate(page, { replace: true })
      }}
    >
      <LinkList
        rows={applied.running.map(({ id, name: applicantName, stateWords }) => ({
          href: `/cases/${id}`,
          name: t('mobile.services.running'),
          note: [applicantName, localize(stateWords)].filter(Boolean).join(' · '),
        }))}
      />
      {!isApplied && guide.byMinutes && <p className="note">{localize(guide.about)}</p>}
    </FormWizard>
  )
  return organisationId === undefined ? <AttachmentStoreContext value={ownCaseAttachments}>{wizard}</AttachmentStoreContext> : wizard
}
