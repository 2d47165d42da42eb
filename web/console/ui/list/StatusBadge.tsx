import {
  CheckCircleOutlined,
  ClockCircleOutlined,
  CloseCircleOutlined,
  InfoCircleOutlined,
  MinusCircleOutlined,
  WarningOutlined,
} from '@ant-design/icons'
import { Tag } from 'antd'
import type { ReactElement, ReactNode } from 'react'

const icons = {
  ok: CheckCircleOutlined,
  wait: ClockCircleOutlined,
  late: WarningOutlined,
  bad: CloseCircleOutlined,
  calm: MinusCircleOutlined,
  accent: InfoCircleOutlined,
}

export type Tone = keyof typeof icons

/** Shows a status with a word, an icon and a colour, so that it never depends on colour alone. */
export function StatusBadge({ tone, children }: { tone: Tone; children: ReactNode }): ReactElement {
  const Icon = icons[tone]
  return (
    <Tag className="mark" data-tone={tone} icon={<Icon aria-hidden />}>
      {children}
    </Tag>
  )
}
