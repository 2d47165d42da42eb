/** Action bar of a gathering: the actions that the active post may take now, with one primary button. */
import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import { answerNotice } from '#contract/party-life/attendance'
import { isPossible } from '#contract/steps'
import type { ActionWithReason } from '../../../../shared/party-life/meetings/useActionWithReason.ts'
import { useConfirmers } from '../../../../shared/party-life/meetings/confirmers.ts'
import { useGatheringMutation } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useSession } from '../../../../shared/session.tsx'
import { useGatheringActions } from '../../../../shared/party-life/meetings/steps.ts'
import { BottomSheet } from '../../../ui/BottomSheet.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { type Attendance, findAttendingPost, type Gathering, postHasPermission, gatheringHref } from './gathering.ts'
import { SignRecordButton } from './Signing.tsx'
import { AmendSheet, StepWithReasonSheet, ConfirmRecordSheet } from './Steps.tsx'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

interface GatheringActionsProps {
  gathering: Gathering
  my: Attendance | undefined
}

type SheetName = 'more' | 'confirm' | 'amend' | ActionWithReason

interface Action {
  words: string
  /** An action links to a page (`href`), opens a sheet (`opens`) or runs at once (`onDo`). */
  href?: string
  opens?: SheetName
  onDo?: () => Promise<unknown>
  /** Marks the primary button. */
  main?: boolean
}

export function GatheringActions({ gathering, my }: GatheringActionsProps) {
  const t = useT()
  const { me, post, choosePost } = useSession()
  const steps = useGatheringActions(gathering)
  const answering = useGatheringMutation(gathering)
  const [open, setOpen] = useState<SheetName>()
  const confirmers = useConfirmers()
  const [, navigate] = useLocation()
  const { can, start } = steps
  const { organisationId, state } = gathering
  const path = gatheringHref(gathering)
  const busy = steps.busy || answering.busy

  const memberPost = findAttendingPost(me.posts, organisationId)
  if (
    gathering.may.length === 0 &&
    my !== undefined &&
    memberPost !== undefined &&
    memberPost.id !== post?.id &&
    isPossible('leave', state)
  ) {
    // The user is on the roster but acts in another post. Signing in and requesting leave need the member post.
    return (
      <button type="button" className="button outline wide" onClick={() => choosePost(memberPost.id)}>
        {t('mobile.post.asMember')}
      </button>
    )
  }
  if (can('sign') && !can('confirm')) return <SignRecordButton gathering={gathering} />

  const running = state === 'IN_PROGRESS'
  const isAway = my?.state === 'LEAVE' || my?.state === 'EXCUSED_LONG_TERM'
  const actions: (Action | false)[] = [
    start && !steps.notify && { words: t('mobile.act.record'), onDo: () => start().then(() => navigate(`${path}/record`)) },
    start && { words: steps.writesUp ?? t('mobile.act.start'), main: !steps.notify, onDo: start },
    steps.notify && { words: t('mobile.act.notify'), main: true, onDo: steps.notify },
    can('callRoll') && running && { words: t('mobile.act.code'), href: `${path}/code` },
    can('callRoll') && !running && { words: t('mobile.act.correctRoll'), href: `${path}/roll` },
    can('record') && {
      words: t(running ? 'mobile.act.record' : 'mobile.act.correct'),
      href: `${path}/record`,
      main: !running && !can('confirm'),
    },
    can('callRoll') && running && { words: t('mobile.act.roll'), href: `${path}/roll`, main: true },
    can('confirm') && { words: t('mobile.act.confirm'), main: true, opens: 'confirm' },
    can('amend') && { words: t('mobile.act.amend'), opens: 'amend' },
    steps.archive && { words: t('mobile.act.archive'), main: true, onDo: steps.archive },
    can('plan') && { words: t('mobile.act.more'), opens: 'more' },
    can('leave') && !isAway && { words: t('mobile.act.leave'), href: `${path}/leave` },
    can('leave') && { words: t('mobile.act.way'), href: `${path}/patrol` },
    can('answer') &&
      my?.coming === false && {
        words: t('mobile.answer.coming'),
        main: true,
        onDo: () => answering.run(answerNotice, { body: { coming: true } }, { memberId: my.memberId }),
      },
    can('signIn') && { words: t('mobile.act.signIn'), href: `${path}/sign-in`, main: true },
  ]
  const close = () => setOpen(undefined)
  return (
    <>
      <ErrorMessage problem={steps.problem ?? answering.problem} />
      {actions.some(Boolean) && (
        <div className="acts">
          {actions.map((action) => action !== false && <ActionButton key={action.words} act={action} busy={busy} onOpen={setOpen} />)}
        </div>
      )}
      {steps.later && <p className="quiet">{steps.later}</p>}
      {can('takeBack') && (
        <button type="button" className="text" disabled={busy} onClick={ignoreRejection(steps.takeBack)}>
          {t('shared.begin.notYet')}
        </button>
      )}
      {running && postHasPermission(post, 'amend:gathering', organisationId) && <p className="quiet">{t('shared.confirmers.before')}</p>}
      {can('record') && !running && <p className="note">{can('confirm') ? t('shared.confirmers.ifChanged') : confirmers(gathering)}</p>}
      {open === 'more' && (
        <BottomSheet title={t('mobile.act.moreTitle')} onClose={close}>
          <div className="sheet-acts">
            <Link href={`${path}/edit`} className="button outline wide">
              {t('mobile.act.edit')}
            </Link>
            {!gathering.aboveBranches && (
              <Link href="/meetings/exemptions" className="button outline wide">
                {t('mobile.exempt.title')}
              </Link>
            )}
            <button type="button" className="button outline wide" onClick={() => setOpen('postpone')}>
              {t('shared.calling.postpone.title')}
            </button>
            <button type="button" className="button outline wide danger" onClick={() => setOpen('cancel')}>
              {t('shared.calling.cancel.title')}
            </button>
          </div>
        </BottomSheet>
      )}
      {open === 'confirm' && <ConfirmRecordSheet gathering={gathering} onClose={close} />}
      {open === 'amend' && <AmendSheet gathering={gathering} onClose={close} />}
      {(open === 'postpone' || open === 'cancel') && <StepWithReasonSheet what={open} gathering={gathering} onClose={close} />}
    </>
  )
}

function ActionButton({ act, busy, onOpen }: { act: Action; busy: boolean; onOpen: (sheet: SheetName) => void }) {
  const { words, href, opens, onDo, main = false } = act
  const className = `button${main ? '' : ' outline'}${opens === 'more' ? ' slim' : ''}`
  if (href !== undefined) {
    return (
      <Link href={href} className={className}>
        {words}
      </Link>
    )
  }
  return opens === undefined ? (
    <button type="button" className={className} disabled={busy} onClick={onDo && ignoreRejection(onDo)}>
      {words}
    </button>
  ) : (
    <button type="button" className={className} aria-haspopup="dialog" onClick={() => onOpen(opens)}>
      {words}
    </button>
  )
}

/** Ignores the rejected promise, because the error is already displayed above the buttons. */
const ignoreRejection = (action: () => Promise<unknown>) => () => void action().catch(() => {})
