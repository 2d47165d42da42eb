import { InputNumber, type InputNumberProps } from 'antd'

/**
 * Normalises the full-width digits and points of Chinese keyboards. A comma before exactly three digits is a thousands separator. Any other
 * comma is a decimal point.
 */
const normalizeNumber = (typed = ''): string =>
  typed
    .normalize('NFKC')
    .replaceAll(/,(?=\d{3}(\D|$))/g, '')
    .replaceAll(/[,\u3002]/g, '.')
    .replaceAll(/[^\w.-]/g, '')

/** Renders a number input. It needs its own parser, because Ant Design drops unknown characters and would read 1,5 as 15. */
export const NumberField = (props: InputNumberProps<number>) => (
  <InputNumber {...props} parser={normalizeNumber as unknown as (typed?: string) => number} />
)
