/** Action bar of a gathering: the actions that the active post may take now, with one primary button. */
import { useState } from 'react'
import { Link } from 'wouter'
import { answerNotice } from '#contract/party-life/attendance'
import { isPossible } from '#contract/steps'
import type { Call } from '../../../../shared/party-life/meetings/calling.ts'
import { useConfirmers } from '../../../../shared/party-life/meetings/confirmers.ts'
import { useStep } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useSession } from '../../../../shared/session.tsx'
import { useSteps } from '../../../../shared/party-life/meetings/steps.ts'
import { BottomSheet } from '../../../ui/Sheet.tsx'
import { ErrorMessage } from '../../../ui/Wrong.tsx'
import { type Attendance, attendingPost, type Gathering, may, pathOf } from './gathering.ts'
import { Sign } from './Signing.tsx'
import { Amend, Calling, Confirm } from './Steps.tsx'

interface ActsProps {
  gathering: Gathering
  my: Attendance | undefined
}

type Opened = 'more' | 'confirm' | 'amend' | Call

interface Act {
  words: string
  /** An action links to a page (`href`), opens a sheet (`opens`) or runs at once (`onDo`). */
  href?: string
  opens?: Opened
  onDo?: () => Promise<unknown>
  /** Marks the primary button. */
  main?: boolean
}

export function Acts({ gathering, my }: ActsProps) {
  const t = useT()
  const { me, post, choosePost } = useSession()
  const steps = useSteps(gathering)
  const answering = useStep(gathering)
  const [open, setOpen] = useState<Opened>()
  const confirmers = useConfirmers()
  const { can } = steps
  const { organisationId, state } = gathering
  const path = pathOf(gathering)
  const busy = steps.busy || answering.busy

  const own = attendingPost(me.posts, organisationId)
  if (gathering.may.length === 0 && my !== undefined && own !== undefined && own.id !== post?.id && isPossible('leave', state)) {
    // The user is on the roster but acts in another post. Signing in and requesting leave need the member post.
    return (
      <button type="button" className="button outline wide" onClick={() => choosePost(own.id)}>
        {t('mobile.post.asMember')}
      </button>
    )
  }
  if (can('sign') && !can('confirm')) return <Sign gathering={gathering} />

  const running = state === 'IN_PROGRESS'
  const isAway = my?.state === 'LEAVE' || my?.state === 'EXCUSED_LONG_TERM'
  const acts: (Act | false)[] = [
    steps.start && { words: steps.writesUp ?? t('mobile.act.start'), main: !steps.notify, onDo: steps.start },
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
      <div className="acts">{acts.map((act) => act !== false && <ActButton key={act.words} act={act} busy={busy} onOpen={setOpen} />)}</div>
      {steps.later && <p className="quiet">{steps.later}</p>}
      {can('takeBack') && (
        <button type="button" className="text" disabled={busy} onClick={quietly(steps.takeBack)}>
          {t('shared.begin.notYet')}
        </button>
      )}
      {running && may(post, 'amend:gathering', organisationId) && <p className="quiet">{t('shared.confirmers.before')}</p>}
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
      {open === 'confirm' && <Confirm gathering={gathering} onClose={close} />}
      {open === 'amend' && <Amend gathering={gathering} onClose={close} />}
      {(open === 'postpone' || open === 'cancel') && <Calling what={open} gathering={gathering} onClose={close} />}
    </>
  )
}

function ActButton({ act, busy, onOpen }: { act: Act; busy: boolean; onOpen: (sheet: Opened) => void }) {
  const { words, href, opens, onDo, main = false } = act
  const look = `button${main ? '' : ' outline'}${opens === 'more' ? ' slim' : ''}`
  if (href !== undefined) {
    return (
      <Link href={href} className={look}>
        {words}
      </Link>
    )
  }
  return opens === undefined ? (
    <button type="button" className={look} disabled={busy} onClick={onDo && quietly(onDo)}>
      {words}
    </button>
  ) : (
    <button type="button" className={look} aria-haspopup="dialog" onClick={() => onOpen(opens)}>
      {words}
    </button>
  )
}

/** Ignores the rejected promise, because the error is already displayed above the buttons. */
const quietly = (act: () => Promise<unknown>) => () => void act().catch(() => {})
