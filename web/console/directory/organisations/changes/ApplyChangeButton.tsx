import { Button } from 'antd'
import { useT } from '../../../../shared/i18n.ts'
import { useAutoFocus } from '../../../ui/field/keyboard.ts'
import type { Organisation } from '../organisation/organisation.ts'

interface ApplyChangeButtonProps {
  organisation: Organisation
  ready: boolean
  isConfirming: boolean
  onConfirming: (isConfirming: boolean) => void
  noNumber: boolean
  /** True if the change needs a second approver. */
  takesTwo: boolean
  members: number
  organisations: number
  busy: boolean
  onPut: () => void
}

/** Asks for confirmation, because only another document can correct an applied change. */
export function ApplyChangeButton({
  organisation,
  ready,
  isConfirming,
  onConfirming,
  noNumber,
  takesTwo,
  members,
  organisations,
  busy,
  onPut,
}: ApplyChangeButtonProps) {
  const t = useT()
  const first = useAutoFocus<HTMLButtonElement & HTMLAnchorElement>(isConfirming)
  if (!isConfirming || !ready) {
    return (
      <>
        {noNumber && <p className="quiet">{t('console.change.numberMissing')}</p>}
        <Button type="primary" disabled={!ready} onClick={() => onConfirming(true)}>
          {t('console.change.takeEffect')}
        </Button>
      </>
    )
  }
  return (
    <div className="ask card late-edge" role="group" aria-label={t('console.change.takeEffect')}>
      <p>
        {takesTwo && `${t('console.change.takesTwo')} `}
        {t('console.change.consequence', { name: organisation.shortName, organisations, members })}
      </p>
      <div className="buttons">
        <Button type="primary" danger ref={first} loading={busy} onClick={onPut}>
          {t(takesTwo ? 'console.change.handIn' : 'console.change.confirm')}
        </Button>
        <Button onClick={() => onConfirming(false)}>{t('console.change.lookAgain')}</Button>
      </div>
    </div>
  )
}
