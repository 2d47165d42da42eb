/** Formats benchmark output: Markdown tables, numbers and a description of the machine. */
import { cpus, loadavg, totalmem } from 'node:os'

export function formatTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n')
}

export const formatNumber = (value: number): string => Math.round(value).toLocaleString('en-US')
export const formatMs = (value: number): string => `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`
export const formatRatio = (value: number): string => `${value.toFixed(2)} ×`
export const loadAverage = (): string => (loadavg()[0] ?? 0).toFixed(1)

export const describeMachine = (): string =>
  `${cpus().length} cores, ${Math.round(totalmem() / 2 ** 30)} GB, Node ${process.versions.node}, ${process.platform}; load average ${loadAverage()}`
