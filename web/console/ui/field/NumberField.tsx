import { InputNumber, type InputNumberProps } from 'antd'

/** Wide digits and points are those of a Chinese keyboard. A comma before three digits parts thousands, any other stands for the point. */
const plain = (typed = ''): string =>
  typed
    .normalize('NFKC')
    .replaceAll(/,(?=\d{3}(\D|$))/g, '')
    .replaceAll(/[,\u3002]/g, '.')
    .replaceAll(/[^\w.-]/g, '')

/** A field for a number. Ant Design's alone drops the signs that it does not know, so that one and a half becomes fifteen. */
export const NumberField = (props: InputNumberProps<number>) => (
  <InputNumber {...props} parser={plain as unknown as (typed?: string) => number} />
)
