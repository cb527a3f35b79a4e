// types.d.ts - the types that every script may name in its comments.
import type { components, paths } from '../../../../build/api';
import type { Element } from './files/workbench/view.js';

type Json<T> = { content: { 'application/json': T } };
type Having<Method> = {
  [
    P in keyof paths as P extends `/api/v1/${infer Name}`
      ? paths[P] extends Method
        ? Name
        : never
      : never
  ]: paths[P][keyof Method & keyof paths[P]];
};
type Queries = Having<{ get: object }>;
type Commands = Having<{ post: object }>;
type Operations = Queries & Commands;
type Declared<O> = O extends Query
  ? NonNullable<Queries[O]['parameters']['query']>
  : O extends Command
    ? Commands[O] extends { requestBody?: Json<infer T> }
      ? T
      : never
    : never;
type ScalarKey<Row> = {
  [K in keyof Row]-?: Row[K] extends string | number | undefined ? K : never;
}[keyof Row];

declare global {
  // ---- the API ----

  type Query = keyof Queries;
  type Command = keyof Commands;
  type ListOperation = { [O in Query]: Result<O> extends { items: unknown[] } ? O : never }[Query];
  /** The arguments of an operation. Many come from forms and links, so any may be a string. */
  type Args<O> = { [K in keyof Declared<O>]?: Scalar | Scalar[] };
  /** What an operation returns, such as Result<'case/show'>. */
  type Result<O extends keyof Operations> = Operations[O] extends {
    responses: { 200: Json<infer T> };
  }
    ? T
    : never;
  /** One row of a list, such as Item<'case/list'>. */
  type Item<O extends Query> = Result<O> extends { items: (infer T)[] } ? T : never;
  /** A named type, such as Schema<'Level'>. */
  type Schema<Name extends keyof components['schemas']> = components['schemas'][Name];
  /** A value of any enumeration. */
  type Labelled = { name: string; label: string };
  /** A failed request. Its message is meant for the user. */
  type Failure = Error & {
    status?: number;
    needsLogin?: boolean;
    code?: Schema<'ProblemCode'>;
    faults?: Fault[];
  };
  /** What is wrong with one field of a form. */
  type Fault = { field: string; detail: string };
  /** What useData() returns. */
  type Loading<T> = { data?: T; error?: Failure; reload?: () => void; isLoading?: boolean };

  /** What a map needs to know of an area. */
  type MapArea = Pick<Schema<'AreaTotals'>, 'code' | 'name' | 'parent'>;

  // ---- drawing ----

  type Nothing = false | '' | null | undefined;
  type Scalar = string | number | boolean | null | undefined;
  /** What can be drawn. An object from the API cannot: draw its `label` or `name`. */
  type Content = Scalar | Element | Content[];
  /** Maps each title to a key of the row or to a function of it. A title that ends in … may wrap. */
  type Columns<Row> = Record<string, ScalarKey<Row> | ((row: Row) => Content) | Nothing>;
  type RowId<Row> = ScalarKey<Row> | ((row: Row) => Scalar);
  /** The fields of a form that are not empty, by name. */
  type FormValues = Record<string, string>;

  /** Chart.js, which backtest.js loads if the server has it. */
  var Chart: new (canvas: HTMLCanvasElement, settings: object) => { destroy(): void };

  /** CodeMirror 5, which source.js loads if the server has it. */
  var CodeMirror: (host: HTMLElement, settings: object) => CodeEditor;
  interface CodeEditor {
    getValue(): string;
    setValue(text: string): void;
    getLine(line: number): string;
    lineCount(): number;
    on(event: 'change', handler: () => void): void;
    off(event: 'change', handler: () => void): void;
    addLineWidget(line: number, element: HTMLElement): { clear(): void };
    markText(from: object, to: object, settings: object): { clear(): void };
  }

  /** What shell.js gives to the component of the page `#name/id?key=value`. */
  interface PageProps {
    id: string;
    /** The page's parameters. */
    at: Record<string, string>;
    /** Changes parameters. A list returns to its first page unless `trail` is among them. */
    go: (changes: Record<string, Scalar>) => void;
    map: Loading<Result<'workbench/map'>>;
    /** The areas that the user may choose from. */
    places: Labelled[];
  }
}
