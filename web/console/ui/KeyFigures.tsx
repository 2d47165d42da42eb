import { RightOutlined } from '@ant-design/icons'
import { Card, Statistic } from 'antd'
import type { ComponentType, ReactElement, ReactNode } from 'react'
import { Link } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import './keyFigures.css'

export interface KeyFigure {
  title: string
  icon?: ComponentType
  /** Null if it is suppressed or undefined. */
  value: number | string | null
  /** The period has no record of this subject, which the card says instead of 0. */
  isEmpty?: boolean
  unit?: string
  note?: string | undefined
  /** The definition, shown on hover. */
  means?: string
  /** The list behind the figure, if the post may open it. */
  href?: string | undefined
  /** Makes the figure a button. */
  onClick?: () => void
  /** For a button that filters the list below it: whether that filter is on. */
  isPressed?: boolean
  colour?: 'service' | 'late'
  /** Shown below the figure. */
  children?: ReactNode
}

interface KeyFiguresProps {
  figures?: readonly KeyFigure[]
  label?: string
  /** Makes room for charts and for amounts of money. */
  isWide?: boolean
  /** `FigureCard`s that load their own figures. */
  children?: ReactNode
}

/** A row of cards with one figure each. */
export function KeyFigures({ figures = [], label, isWide, children }: KeyFiguresProps): ReactElement {
  const t = useT()
  return (
    <ul className="key-figures" data-wide={isWide || undefined} aria-label={label ?? t('console.keyFigures.label')}>
      {figures.map((figure) => (
        <FigureCard key={figure.title} {...figure} />
      ))}
      {children}
    </ul>
  )
}

/** One card of `KeyFigures`. */
export function FigureCard(figure: KeyFigure): ReactElement {
  const { title, icon: Icon, value, isEmpty, unit, note, means, href, onClick, isPressed, colour, children } = figure
  const t = useT()
  const statistic = (
    <Statistic
      title={
        <>
          {Icon && (
            <i aria-hidden>
              <Icon />
            </i>
          )}
          {title}
        </>
      }
      value={isEmpty ? t('console.keyFigures.empty') : (value ?? '—')}
      suffix={value !== null && !isEmpty && unit}
    />
  )
  const card = (
    <Card size="small" hoverable={href !== undefined || isPressed !== undefined}>
      {onClick ? (
        <button type="button" aria-pressed={isPressed} onClick={onClick}>
          {statistic}
        </button>
      ) : (
        statistic
      )}
      {(note ?? href) !== undefined && (
        <p className="figure-note">
          {note}
          {href !== undefined && <RightOutlined aria-hidden />}
        </p>
      )}
      {children}
    </Card>
  )
  return (
    <li title={means} data-colour={colour} data-empty={isEmpty || undefined}>
      {href === undefined ? card : <Link href={href}>{card}</Link>}
    </li>
  )
}
