/** Orders test files so that a run that reaches its deadline has missed only the least urgent browser stories. */
import { hash } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

export interface Priorities {
  /** Absolute paths of the test files that recent commits affect. */
  affected: string[]
  /** Shuffles the other stories, so that no story is always last. */
  seed: string
}

declare module 'vitest' {
  interface ProvidedContext {
    priorities?: Priorities
  }
}

export const isStory = (path: string): boolean => /(^|\/)web\/e2e\//.test(path)

/** Files of one project stay together, because a worker restarts when the project changes. */
const projectOrder = [
  'browser-smoke',
  'main',
  'slow',
  'server',
  'january',
  'midnight',
  'component',
  'smoke',
  'office',
  'pure',
  'province',
  'browser',
]

/** Bytes of a test file. A long story keeps its steps in a subfolder, so those count too. */
function sizeOf(path: string): number {
  const steps = isStory(path) ? [...readFileSync(path, 'utf8').matchAll(/from '(\.\/[\w-]+\/[\w-]+\.ts)'/g)] : []
  return [path, ...steps.map(([, step = '']) => join(path, '..', step))].reduce((sum, file) => sum + statSync(file).size, 0)
}

/** Sorts API tests first, then affected stories, then the others in shuffled order. Larger files start first, so that no core idles at the end. */
export function sortTestFiles<File extends { moduleId: string; project: { name: string } }>(
  files: readonly File[],
  priorities?: Priorities,
): File[] {
  const keyOf = ({ moduleId, project }: File): [group: number, project: number, place: number] => {
    const rank = projectOrder.indexOf(project.name)
    if (priorities === undefined || !isStory(moduleId)) return [0, rank, -sizeOf(moduleId)]
    if (priorities.affected.includes(moduleId)) return [1, rank, -sizeOf(moduleId)]
    const place = hash('sha256', `${priorities.seed} ${moduleId.split('/').at(-1)}`, 'buffer').readUInt32BE()
    return [2, rank, place]
  }
  return files
    .map((file) => ({ file, key: keyOf(file) }))
    .toSorted(({ key: a }, { key: b }) => a[0] - b[0] || a[1] - b[1] || a[2] - b[2])
    .map(({ file }) => file)
}

export class PrioritySequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return sortTestFiles(files, this.ctx.getProvidedContext().priorities)
  }
}
