/** The case numbers that this computer may give out: leased while there is a network, used one by one by whichever tab asks first (docs/adr/0027). */
import { newId } from '../../../../shared/device.ts'

/** Where they are kept: the sealed store of whoever is signed in. */
export interface Drawer {
  word(name: string): Promise<string | undefined>
  keepWord(name: string, value: string): Promise<void>
}

/** `count` numbers from `first` on. */
export interface Range {
  first: string
  count: number
}

/** Three days of a busy counter. */
const enough = { ahead: 200, count: 100 }

/** YYMM, as it stands in a number. */
const monthOf = ({ first }: Range): string => first.slice(6, 10)
const sum = (ranges: readonly Range[]): number => ranges.reduce((all, { count }) => all + count, 0)

export class Numbers {
  readonly #drawer: Drawer
  readonly #name: string
  /** The lease that is asked for: when its answer is lost, the same is asked again. Each tab has its own. */
  #leaseId = newId()
  #topping: Promise<void> | undefined

  constructor(drawer: Drawer, officeId: string) {
    this.#drawer = drawer
    this.#name = `numbers ${officeId}`
  }

  async left(): Promise<number> {
    return sum(await this.#read())
  }

  /** The next one, which is gone before anybody sees it; undefined when there is none. */
  async take(): Promise<string | undefined> {
    const [range] = await this.#change(([used, ...others]) =>
      used === undefined || used.count === 1 ? others : [{ first: String(BigInt(used.first) + 1n), count: used.count - 1 }, ...others],
    )
    return range?.first
  }

  /** The platform does not know them, as after it was restored: none is given out any more. */
  async forget(): Promise<void> {
    await this.#change(() => [])
  }

  /**
   * Leases until there are enough of this month. Those of an earlier month serve until then.
   * @param today YYYY-MM-DD @throws what `lease` throws
   */
  topUp(lease: (leaseId: string, count: number) => Promise<Range>, today: string, { ahead, count } = enough): Promise<void> {
    const topping = async () => {
      let month = today.slice(2, 4) + today.slice(5, 7)
      const ofMonth = (ranges: readonly Range[]) => ranges.filter((range) => monthOf(range) === month)
      while (sum(ofMonth(await this.#read())) < ahead) {
        const range = await lease(this.#leaseId, count)
        this.#leaseId = newId()
        month = monthOf(range)
        await this.#change((ranges) => [...ofMonth(ranges), range])
      }
    }
    this.#topping ??= topping().finally(() => (this.#topping = undefined))
    return this.#topping
  }

  async #read(): Promise<Range[]> {
    return JSON.parse((await this.#drawer.word(this.#name)) ?? '[]') as Range[]
  }

  /** One tab at a time. @returns the ranges as they were */
  async #change(to: (ranges: Range[]) => Range[]): Promise<Range[]> {
    return navigator.locks.request(`yigongli.${this.#name}`, async () => {
      const ranges = await this.#read()
      await this.#drawer.keepWord(this.#name, JSON.stringify(to(ranges)))
      return ranges
    })
  }
}
