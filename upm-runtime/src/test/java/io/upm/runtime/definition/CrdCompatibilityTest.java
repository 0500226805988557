package io.upm.runtime.definition;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrdCompatibilityTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final int PAIRS = Integer.getInteger("upm.narrowing.pairs", 10_000);

  private static JsonNode read(String json) {
    try {
      return JSON.readTree(json.replace('\'', '"'));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(json, e);
    }
  }

  /** Each row has the old and the new schema of a field named size. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'type':'string'} | {'type':'integer'} | size changed from type string to type integer",
        "{'type':'number'} | {'type':'integer'} | size changed from type number to type integer",
        "{'x-kubernetes-int-or-string':true} | {'type':'string'} | size changed from type integer or string to type string",
        "{'type':'string','enum':['a','b']} | {'type':'string','enum':['b','c']} | size no longer accepts \"a\"",
        "{'type':'string'} | {'type':'string','enum':['b']} | size accepted any value and now accepts only [\"b\"]",
        "{'type':'string','nullable':true} | {'type':'string'} | size is no longer nullable",
        "{'type':'integer'} | {'type':'integer','minimum':0} | size changed minimum from none to 0",
        "{'type':'integer','maximum':9} | {'type':'integer','maximum':8} | size changed maximum from 9 to 8",
        "{'type':'integer','minimum':1} | {'type':'integer','minimum':1,'exclusiveMinimum':true} | size changed minimum from 1 to 1, exclusive",
        "{'type':'integer','minimum':1} | {'type':'integer','x-kubernetes-validations':[{'rule':'self >= 2'}]} | size has a new or changed validation rule: self >= 2",
        "{'type':'string'} | {'type':'string','minLength':1} | size changed minLength from 0 to 1",
        "{'type':'array'} | {'type':'array','maxItems':3} | size changed maxItems from none to 3",
        "{'type':'integer','multipleOf':3} | {'type':'integer','multipleOf':2} | size must now be a multiple of 2",
        "{'type':'string'} | {'type':'string','pattern':'^a'} | size must now match ^a",
        "{'type':'integer','format':'int64'} | {'type':'integer','format':'int32'} | size must now have the format int32",
        "{'type':'object'} | {'type':'object','x-kubernetes-validations':[{'rule':'self.a','message':'a first'}]} | size has a new or changed validation rule: a first",
        "{'type':'string'} | {'type':'string','anyOf':[{'pattern':'a'}]} | size has a new or changed constraint (anyOf)",
        "{'type':'array'} | {'type':'array','x-kubernetes-list-type':'set'} | size no longer accepts duplicate items",
        "{'type':'array','items':{'type':'string'}} | {'type':'array','items':{'type':'string','maxLength':3}} | size[] changed maxLength from none to 3",
        "{'type':'object','properties':{'a':{'type':'string'}}} | {'type':'object'} | size.a was removed",
        "{'type':'object','properties':{'a':{'type':'string'}}} | {'type':'object','properties':{'a':{'type':'string'}},'required':['a']} | size.a was optional and is now required",
        "{'type':'object'} | {'type':'object','properties':{'b':{'type':'string'}},'required':['b']} | size.b was optional and is now required",
        "{'type':'object','properties':{'a':{'type':'string','default':'x'}},'required':['a']} | {'type':'object','properties':{'a':{'type':'string'}},'required':['a']} | size.a was optional and is now required",
        "{'type':'object','additionalProperties':{'type':'string'}} | {'type':'object'} | size no longer accepts additional properties",
        "{'type':'object','x-kubernetes-preserve-unknown-fields':true} | {'type':'object','additionalProperties':{'type':'string'}} | size.* accepted any type and no longer does",
        "{'type':'object','additionalProperties':{'type':'string'}} | {'type':'object','additionalProperties':{'type':'string'},'properties':{'a':{'type':'integer'}}} | size.a changed from type string to type integer",
      })
  void isFoundAndSaid(String before, String after, String sentence) {
    assertThat(between(before, after)).containsExactly(sentence);
    assertThat(between(after, after)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'type':'integer'} | {'type':'number'}",
        "{'type':'integer','minimum':1.0} | {'type':'integer','minimum':1.0,'x-kubernetes-validations':[{'rule':'self >= 1'}]}",
        "{'type':'string'} | {'x-kubernetes-preserve-unknown-fields':true}",
        "{'type':'integer'} | {'x-kubernetes-int-or-string':true}",
        "{'type':'string','enum':['a']} | {'type':'string','enum':['b','a']}",
        "{'type':'string','enum':['a']} | {'type':'string'}",
        "{'type':'integer','minimum':1,'exclusiveMinimum':true} | {'type':'integer','minimum':1}",
        "{'type':'string'} | {'type':'string','minLength':0,'nullable':true}",
        "{'type':'integer','format':'int32'} | {'type':'integer','format':'int64'}",
        "{'type':'integer','multipleOf':6} | {'type':'integer','multipleOf':3}",
        "{'type':'string','pattern':'^a'} | {'type':'string'}",
        "{'type':'object','x-kubernetes-validations':[{'rule':'r','message':'a'}]} | {'type':'object','x-kubernetes-validations':[{'rule':'r','message':'b'}]}",
        "{'type':'object','properties':{'a':{'type':'string'}},'required':['a']} | {'type':'object','properties':{'a':{'type':'string'},'b':{'type':'string'}}}",
        "{'type':'object','properties':{}} | {'type':'object','properties':{'b':{'type':'string','default':'x'}},'required':['b']}",
        "{'type':'object','properties':{'a':{'type':'string'}}} | {'type':'object','additionalProperties':{'type':'string'}}",
        "{'type':'object','properties':{'a':{'type':'string'}}} | {'type':'object','x-kubernetes-preserve-unknown-fields':true}",
        "{'type':'string','description':'a','default':'x'} | {'type':'string','description':'b','default':'y'}",
      })
  void isNotSeenInWhatIsAsWide(String before, String after) {
    assertThat(between(before, after)).isEmpty();
  }

  private static List<String> between(String before, String after) {
    return SchemaCompatibility.breakingChanges(field(before), field(after), Set.of());
  }

  private static JsonNode field(String schema) {
    return read("{'type':'object','properties':{'size':" + schema + "}}");
  }

  @Test
  void checksServedVersionsNamesAndWhatUsersWrite() {
    JsonNode old = definition("'scope':'Namespaced'", "'served':true", "'type':'string'");

    assertThat(CrdCompatibility.breakingChanges(old, old)).isEmpty();
    assertThat(
            CrdCompatibility.breakingChanges(
                old, definition("'scope':'Cluster'", "'served':true", "'type':'string'")))
        .containsExactly("scope changed from Namespaced to Cluster");
    assertThat(
            CrdCompatibility.breakingChanges(
                old, definition("'scope':'Namespaced'", "'served':false", "'type':'string'")))
        .containsExactly("version v1 was removed");
    assertThat(
            CrdCompatibility.breakingChanges(
                old, definition("'scope':'Namespaced'", "'served':true", "'type':'integer'")))
        .containsExactly("spec changed from type string to type integer");
    assertThat(
            CrdCompatibility.breakingChanges(
                definition("'scope':'Namespaced'", "'served':false", "'type':'string'"),
                definition("'scope':'Namespaced'", "'served':false", "'type':'integer'")))
        .isEmpty();
  }

  /** Returns a CRD. Only the runtime writes the status, so removing it isn't a breaking change. */
  private static JsonNode definition(String scope, String served, String spec) {
    String status = spec.contains("string") ? ",'status':{'type':'object'}" : "";
    return read(
        """
        {'metadata':{'name':'toys.example.com'},'spec':{%s,'names':{'kind':'Toy','plural':'toys'},
         'versions':[{'name':'v1',%s,'schema':{'openAPIV3Schema':{'type':'object',
           'properties':{'spec':{%s}%s}}}}]}}
        """
            .formatted(scope, served, spec, status));
  }

  /**
   * If no breaking change is found, the new schema must accept every value that the old one did.
   */
  @Test
  void isNeverMissed() {
    long seed = Long.getLong("upm.seed", 20261122L);
    int silent = 0;
    for (int pair = 0; pair < PAIRS; pair++) {
      var schemas = new RandomSchemas(new Random(seed + pair));
      JsonNode before = schemas.schema(2);
      JsonNode after = schemas.changed(before);
      if (!SchemaCompatibility.breakingChanges(before, after, Set.of()).isEmpty()) {
        continue;
      }
      silent++;
      for (int i = 0; i < 8; i++) {
        JsonNode value = schemas.value(before);
        if (RandomSchemas.takes(before, value)) {
          assertThat(RandomSchemas.takes(after, value))
              .as("seed %d: %s takes %s, %s doesn't", seed + pair, before, value, after)
              .isTrue();
        }
      }
    }
    assertThat(silent).as("pairs in which nothing was found").isBetween(PAIRS / 20, PAIRS);
  }
}
