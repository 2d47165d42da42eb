/** Registers local rule overrides. This is a separate file so that the rules bundle loads only when overrides exist. */
import { setRuleOverrides, type RuleOverride } from '#rules'

const activeOverrides = new Set<readonly RuleOverride[]>()

/**
 * Adds these overrides to those already active for other areas.
 * @returns a function that removes them
 */
export function addRuleOverrides(overrides: readonly RuleOverride[]): () => void {
  // Copy the array, because two components may register the same one.
  const copy = [...overrides]
  activeOverrides.add(copy)
  setRuleOverrides([...activeOverrides].flat())
  return () => {
    activeOverrides.delete(copy)
    setRuleOverrides([...activeOverrides].flat())
  }
}
