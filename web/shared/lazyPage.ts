import { type ComponentType, lazy } from 'react'

/** A page that is downloaded when it is first shown, in parallel with its feature's translations. */
export function lazyPage<Props>(
  load: () => Promise<ComponentType<Props>>,
  loadTranslations?: () => Promise<unknown>,
): ComponentType<Props> {
  return lazy(async () => {
    const [component] = await Promise.all([load(), loadTranslations?.()])
    return { default: component }
  })
}
