/** Case numbers that this computer can assign offline. They are leased while online and shared by all tabs (docs/adr/0027). */
import { newId } from '../../../../shared/device.ts'

/** The part of the signed-in user's encrypted store that gets and sets strings. */
export interface StringStore {
  word(name: string): Promise<string | undefined>
  keepWord(name: string, value: string): Promise<void>
}

/** `count` consecutive numbers, starting at `first`. */
export interface NumberRange {
  first: string
  count: number
}

/** Enough for three days at a busy counter. */
const leaseDefaults = { ahead: 200, count: 100 }

/** Returns the YYMM part of a range's case numbers. */
const monthOf = ({ first }: NumberRange): string => first.slice(6, 10)
const sum = (ranges: readonly NumberRange[]): number => ranges.reduce((all, { count }) => all + count, 0)

export class CaseNumberPool {
  readonly #drawer: StringStore
  readonly #name: string
  /** Idempotency key of the next lease, reused if the response is lost. Each tab has its own. */
  #leaseId = newId()
  #topping: Promise<void> | undefined

  constructor(store: StringStore, officeId: string) {
    this.#drawer = store
    this.#name = `numbers ${officeId}`
  }

  async left(): Promise<number> {
    return sum(await this.#read())
  }

  /** Removes the next number from the store and then returns it. Returns undefined if none is left. */
  async take(): Promise<string | undefined> {
    const [range] = await this.#change(([used, ...others]) =>
      used === undefined || used.count === 1 ? others : [{ first: String(BigInt(used.first) + 1n), count: used.count - 1 }, ...others],
    )
    return range?.first
  }

  /** Discards all numbers. Used when the server does not know them, for example after a restore from backup. */
  async forget(): Promise<void> {
    await this.#change(() => [])
  }

  /**
   * Leases ranges until there are enough numbers for this month. Older numbers stay in use until a lease succeeds.
   * @param today YYYY-MM-DD
   * @throws any error from `lease`
   */
  topUp(lease: (leaseId: string, count: number) => Promise<NumberRange>, today: string, { ahead, count } = leaseDefaults): Promise<void> {
    const topping = async () => {
      let month = today.slice(2, 4) + today.slice(5, 7)
      const ofMonth = (ranges: readonly NumberRange[]) => ranges.filter((range) => monthOf(range) === month)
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

  async #read(): Promise<NumberRange[]> {
    return JSON.parse((await this.#drawer.word(this.#name)) ?? '[]') as NumberRange[]
  }

  /**
   * Updates the ranges under a lock that all tabs share.
   * @returns the previous ranges
   */
  async #change(update: (ranges: NumberRange[]) => NumberRange[]): Promise<NumberRange[]> {
    return navigator.locks.request(`yigongli.${this.#name}`, async () => {
      const ranges = await this.#read()
      await this.#drawer.keepWord(this.#name, JSON.stringify(update(ranges)))
      return ranges
    })
  }
}
