import { RightOutlined } from '@ant-design/icons'
import { Card, Statistic } from 'antd'
import type { ComponentType } from 'react'
import { Link } from 'wouter'
import { useT } from '../../../shared/i18n.ts'
import './translations.ts'
import './overview.css'

export interface KeyFigure {
  title: string
  icon: ComponentType
  /** Null if it is suppressed or undefined. */
  value: number | string | null
  /** The period has no record of this subject, which the card says instead of 0. */
  isEmpty?: boolean
  unit: string
  note: string
  /** The definition, shown on hover. */
  means?: string
  /** The list behind the figure, if the post may open it. */
  href: string | undefined
  colour?: 'service' | 'late'
}

/** A row of cards with one figure each. */
export function KeyFigures({ figures }: { figures: readonly KeyFigure[] }) {
  const t = useT()
  return (
    <ul className="key-figures" aria-label={t('overview.figures')}>
      {figures.map(({ title, icon: Icon, value, isEmpty, unit, note, means, href, colour }) => {
        const card = (
          <Card size="small" hoverable={href !== undefined}>
            <Statistic
              title={
                <>
                  <i aria-hidden>
                    <Icon />
                  </i>
                  {title}
                </>
              }
              value={isEmpty ? t('overview.empty') : (value ?? '—')}
              suffix={value !== null && !isEmpty && unit}
            />
            <p>
              {note}
              {href !== undefined && <RightOutlined aria-hidden />}
            </p>
          </Card>
        )
        return (
          <li key={title} title={means} data-colour={colour} data-empty={isEmpty || undefined}>
            {href === undefined ? card : <Link href={href}>{card}</Link>}
          </li>
        )
      })}
    </ul>
  )
}
